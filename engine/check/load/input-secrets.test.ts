import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { chartAt, manifest, tree, yaml } from './fixtures.ts'
import { secretsOfInput } from './input-secrets.ts'
import { loadRevision } from './revision.ts'

const HASHED = 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  a: x{{ sha256sum .Values.pin }}\n'
const DATA = 'stringData: {a: hunter2}'

test.each([
  ['a manifest', { 'a.yaml': yaml('Secret', DATA) }],
  ['the file of a Check', { 'a.yaml': yaml('Check.kubefold') + yaml('Secret', DATA) }],
  ['the values of a chart', chartAt('db', HASHED)],
  ['the values of a chart that fails', chartAt('db', `${HASHED}  b: {{ .Values.no.field }}`)],
  [
    'the values in a kustomization',
    {
      ...chartAt('charts/db', HASHED),
      'charts/db/values.yaml': '{}',
      'kustomization.yaml': 'helmCharts: [{name: db, releaseName: db, valuesInline: {pin: hunter2}}]',
    },
  ],
])('a secret in %s is masked', (_, files) => {
  const revision = loadRevision(tree({ ...files, '/values.yaml': 'pin: hunter2' }), {
    paths: ['.'],
    config: DEFAULT_CONFIG,
    values: ['/values.yaml'],
  })
  expect(secretsOfInput([revision], undefined).mask('got hunter2')).toBe('got ***')
})

test('a secret in a dump is masked', () =>
  expect(secretsOfInput([], { dump: [manifest('Secret', DATA)] }).mask('hunter2')).toBe('***'))
