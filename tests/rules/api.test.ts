/** Rules of the API server. */
import { expect, test } from 'vitest'
import { cluster as newCluster } from '../../engine/index.ts'
import { object } from './fixtures.ts'

test.each([
  ['tls.crt', 'tls.key'],
  ['tls.key', 'tls.crt'],
])('a TLS Secret with only %s is rejected', (present, missing) => {
  const { apply } = newCluster({ apiOnly: true })
  const secret = (stringData) => object('v1', 'Secret', 'tls', { type: 'kubernetes.io/tls', stringData })
  expect(() => apply(secret({ [present]: 'x' }))).toThrow(`data[${missing}]: Required value`)
  expect(apply(secret({ [present]: 'x', [missing]: 'x' }))).toHaveLength(1)
})
