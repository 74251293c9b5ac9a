import { expect, test } from 'vitest'
import { NO_SCHEMAS } from '../../load/crds/sources.ts'
import { apiObject, manifestOf } from '../fixtures.ts'
import { unknownTypeFinding } from './unknown-type.ts'
import '../../../parts/index.ts'

const BUNDLED = [
  ['net.acme.io', 'v1beta1', 'TCPRoute'],
  ['net.acme.io', 'v1', 'TCPRoute'],
  ['db.acme.io', 'v1', 'Backup'],
  ['db.other.io', 'v1', 'Table'],
  ['acme.io', 'v1', 'Widget'],
  ['other.io', 'v1', 'Queue'],
].map(([group, version, kind]) => ({ group, version, kind, origin: 'a schema' }))

test.each([
  ['net.acme.io/v1', 'TCPRoute', undefined],
  ['net.acme.io/v2', 'TCPRoute', 'unknown-custom-version'],
  ['net.acme.io/v1', 'TCPRoutes', 'misspelt-custom-kind'],
  ['net.acme.io/v1', 'TcpRoute', 'misspelt-custom-kind'],
  ['net.acme.io/v1', 'TCpRoute', 'misspelt-custom-kind'],
  ['db.acme.io/v1', 'BACkup', 'misspelt-custom-kind'],
  ['net.acme.io/v1', 'TLSRoute', undefined],
  ['net.acme.io/v1', 'Backup', 'wrong-custom-group'],
  ['db.acne.io/v1', 'Backup', 'wrong-custom-group'],
  ['ddb.acme.io/v1', 'Backup', 'wrong-custom-group'],
  ['azdb.acme.io/v1', 'Backup', undefined],
  ['storage.acme.io/v1', 'Backup', undefined],
  ['net.acme.io/v1', 'Table', undefined],
  ['acme.io/v1', 'Queue', undefined],
])('%s %s is reported as %s', (apiVersion, kind, type) => {
  const finding = unknownTypeFinding(manifestOf(apiObject(apiVersion, kind, 'a')), {
    ...NO_SCHEMAS,
    bundled: () => BUNDLED,
  })
  expect(finding?.cause.type).toBe(type)
  expect(finding?.cause.meant.version).toBe(type && 'v1')
})
