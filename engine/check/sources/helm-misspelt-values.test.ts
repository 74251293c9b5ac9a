import { expect, test } from 'vitest'
import '../../parts/extras.ts'
import { memoryFiles } from './file-tree.ts'
import { loadChart } from './helm.ts'

const CHART = {
  'web/Chart.yaml':
    'apiVersion: v2\nname: web\nversion: 1.0.0\ndependencies: [{name: db, version: 1.0.0, alias: store}]',
  'web/values.yaml': `replicaCount: 1
minReplicas: 1
resources: {limits: {cpu: 1}}
podLabels: {tier: web}
workers: {mailer: {}}
secret: a`,
  'web/values.schema.json': JSON.stringify({
    properties: { jobs: { additionalProperties: { $ref: '#/$defs/job' } } },
    $defs: { job: { allOf: [{ $ref: '#/$defs/job2' }] }, job2: { properties: { schedule: {} } } },
  }),
  'web/templates/a.yaml':
    '{{ if .Values.ingress }}{{ end }}{{ range .Values.workers }}{{ end }}{{ if index .Values "secrets" }}{{ end }}',
  'web/charts/db/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0',
  'web/charts/db/values.yaml': 'storage: 1Gi\nglobal: {registry: a}',
}

const warningsFor = (values) =>
  loadChart(memoryFiles({ ...CHART, 'prod.yaml': `# prod\n${values}` }), 'web', {
    name: 'web',
    namespace: undefined,
    values: ['prod.yaml'],
    set: [],
  }).findings.map(({ place, severity, rule, message, fix }) => `${place.line} ${severity} ${rule}: ${message}. ${fix}`)

test.each([
  ['replicaCuont: 2', 2, 'replicaCuont', 'replicaCount'],
  ['replicacount: 2', 2, 'replicacount', 'replicaCount'],
  ['ingres:\n  enabled: true', 2, 'ingres', 'ingress'],
  ['resources:\n  limts: {cpu: 2}', 3, 'resources.limts', 'limits'],
  ['jobs:\n  backup:\n    shedule: daily', 4, 'jobs.backup.shedule', 'schedule'],
  ['store:\n  storge: 2Gi', 3, 'store.storge', 'storage'],
  ['global:\n  regisrty: b', 3, 'global.regisrty', 'registry'],
])('%j is a misspelling', (values, line, path, meant) => {
  expect(warningsFor(values)).toEqual([
    `${line} warning misspelt-value: the chart web has no value "${path}". Did you mean "${meant}"?`,
  ])
})

test.each([
  ['an unrelated key', 'clusterName: a'],
  ['another word', 'maxReplicas: 3'],
  ['a near miss of a key at another level', 'limts: 1'],
  ['a label', 'podLabels: {tiers: a}'],
  ['a key of a map that a template ranges over', 'workers: {mailers: {}}'],
  ['a key that a template mentions', 'secrets: a'],
  ['a key that a template in the values reads', 'ingres: a\nsecret: "{{ .Values.ingres }}"'],
  ['a key beside the real one', 'replicaCount: 2\nreplicaCounts: 3'],
])('%s is not reported', (_, values) => {
  expect(warningsFor(values)).toEqual([])
})
