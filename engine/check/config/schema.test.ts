import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { validate } from '../schema/problems.ts'
import { configSchema } from './schema.ts'

test.each([
  [{ sources: [{ chart: 'a', set: ['b'] }] }, 'sources[0].set[0]: "b" assigns no value'],
  [{ sources: [{}] }, 'sources[0]: has neither "path" nor "chart"'],
  [{ sources: [{ path: 'a', release: 'b' }] }, 'sources[0].release: applies only to a Helm chart'],
  [{ ignore: [{ reason: 'a' }] }, 'ignore[0]: would ignore every finding'],
  [{ ignore: [{ object: 'a', reason: ' ' }] }, 'ignore[0].reason: is empty'],
  [{ ignore: [{ path: 'a', reason: '' }] }, 'ignore[0].reason: is empty'],
  [{ cluster: { crds: ['{{.Kind}}'] } }, 'cluster.crds[0]: has an unknown variable'],
  [{ cluster: { crds: ['{{.Group}}'] } }, 'cluster.crds[0]: is the same for every kind'],
  [
    { cluster: { crds: ['https://{{.ResourceKind}}.example.com'] } },
    'cluster.crds[0]: has a variable in its host name',
  ],
  [{ cluster: { version: 'new' } }, expect.stringMatching(/^cluster.version: /)],
])('%j is not a valid Config', (config, message) => {
  expect(validate(configSchema, config).problems).toMatchObject([{ message }])
})

test.each([{}, { name: 'a', namespace: 'b', release: 'c' }])('a chart has exactly the optional fields %j', (fields) => {
  expect(configSchema.parse({ sources: [{ chart: 'web', ...fields }] }).sources).toStrictEqual([
    { chart: 'web', values: [], set: [], ...fields },
  ])
})
