import { expect, test } from 'vitest'
import { BUDGET, PRE_STOP, PROBE, patchOf, REPLICAS, SPREAD, set } from './fixtures.ts'

const chart = (values, { spec = '', pod = '', container = '', more = '' }) => ({
  'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'web/values.yaml': values,
  'web/templates/all.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  ${spec}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      ${pod}
      containers:
      - name: main
        image: nginx:1.27
        ${container}
---
${more}
`,
})

const optional = (field, value) => `{{ with .Values.${value} }}${field}: {{ toJson . }}{{ end }}`

const budget = (condition, limits) => `{{ if .Values.${condition} }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web-budget, labels: {chart: web}}
spec:
  selector: {matchLabels: {app: web}}
  ${limits.join('\n  ')}
{{ end }}`

test.each([
  ['replicaCount: 1', { spec: 'replicas: {{ .Values.replicaCount }}' }, REPLICAS, { replicaCount: 3 }],
  ['size: 1\ndb: {replicas: 1}', { spec: 'replicas: {{ .Values.size }}' }, REPLICAS, { size: 3 }],
  [
    '',
    { container: optional('lifecycle', 'app.lifecycleHooks').replace('.Values.app', '(.Values.app)') },
    PRE_STOP,
    { app: { lifecycleHooks: { preStop: { sleep: { seconds: 5 } } } } },
  ],
  [
    'customReadinessProbe: {}',
    { container: optional('readinessProbe', 'customReadinessProbe') },
    PROBE,
    { customReadinessProbe: { tcpSocket: { port: 80 } } },
  ],
  [
    'topologySpreadConstraints: []',
    { pod: optional('topologySpreadConstraints', 'topologySpreadConstraints') },
    SPREAD,
    { topologySpreadConstraints: [expect.objectContaining({ maxSkew: 1 })] },
  ],
  [
    'updateStrategy: {type: Recreate}',
    { spec: optional('strategy', 'updateStrategy') },
    set('spec.strategy', { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0 } }),
    { updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0 } } },
  ],
  [
    'podDisruptionBudget: {enabled: false}',
    { more: budget('podDisruptionBudget.enabled', ['maxUnavailable: 1']) },
    BUDGET,
    { podDisruptionBudget: { enabled: true } },
  ],
  [
    'pdb: {create: false, minAvailable: 1}',
    {
      more: budget('pdb.create', [
        optional('minAvailable', 'pdb.minAvailable'),
        optional('maxUnavailable', 'pdb.maxUnavailable'),
      ]),
    },
    BUDGET,
    { pdb: { create: true, maxUnavailable: 1, minAvailable: null } },
  ],
])('values are found for a chart with %j', (defaults, parts, change, values) => {
  expect(patchOf(chart(defaults, parts), [change])).toEqual({ type: 'values', chart: 'web', values })
})

test('what no value can do is a rendered diff, beside the values for the rest', () => {
  const patch = patchOf(chart('replicaCount: 1\nlifecycle: {}', { spec: 'replicas: {{ .Values.replicaCount }}' }), [
    PRE_STOP,
    REPLICAS,
  ])
  expect(patch).toMatchObject({
    type: 'rendered',
    partialValues: { chart: 'web', values: { replicaCount: 3 } },
    objects: [{ path: 'Deployment default/web', after: expect.stringContaining('preStop') }],
  })
})

test('a value that changes another object too is not offered', () => {
  const more = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {n: "{{ .Values.replicas }}"}'
  expect(patchOf(chart('replicas: 1', { spec: 'replicas: {{ .Values.replicas }}', more }), [REPLICAS]).type).toBe(
    'rendered',
  )
})

test('replicas and a budget that depends on them are found together', () => {
  const more = budget('pdb.enabled | and (gt (int .Values.replicas) 1)', ['maxUnavailable: 1'])
  const repository = chart('replicas: 1\npdb: {enabled: true}', { spec: 'replicas: {{ .Values.replicas }}', more })
  expect(patchOf(repository, [BUDGET, REPLICAS])).toEqual({ type: 'values', chart: 'web', values: { replicas: 3 } })
})

const ownBudget = () =>
  chart('replicas: 1', {
    spec: 'replicas: {{ .Values.replicas }}',
    more: budget('replicas | int | lt 1', ['minAvailable: 1']),
  })

test('a budget that comes with more replicas is named as untested', () => {
  expect(patchOf(ownBudget(), [REPLICAS])).toEqual({
    type: 'values',
    chart: 'web',
    values: { replicas: 3 },
    untested: ['PodDisruptionBudget web-budget'],
  })
})

test('no values are offered that would give a Pod two budgets', () => {
  const patch = patchOf(ownBudget(), [REPLICAS, BUDGET])
  expect(patch.type).toBe('rendered')
  expect(patch).not.toHaveProperty('partialValues')
})

const ENABLED_PROBE =
  '{{ if .Values.readinessProbe.enabled }}readinessProbe: {{ omit .Values.readinessProbe "enabled" | toJson }}{{ end }}'

test.each([
  [false, { enabled: true }],
  [true, {}],
])('a section whose switch is %s is turned on only if needed', (isEnabled, switches) => {
  const { values } = patchOf(chart(`readinessProbe: {enabled: ${isEnabled}}`, { container: ENABLED_PROBE }), [PROBE])
  expect(values).toEqual({ readinessProbe: { ...switches, tcpSocket: { port: 80 } } })
})

test('a list is given whole, and a removed field is null', () => {
  const defaults = 'strategy: {type: Recreate, extra: [1, 2]}'
  const valuesOf = (change) => patchOf(chart(defaults, { spec: optional('strategy', 'strategy') }), [change]).values
  expect(valuesOf(set('spec.strategy.extra[1]', 3))).toEqual({ strategy: { extra: [1, 3] } })
  expect(valuesOf(set('spec.strategy.type', undefined))).toEqual({ strategy: { type: null } })
})

test('of many values with the usual name, that of the workload is tried', () => {
  const others = Array.from({ length: 9 }, (_, index) => `part${index}: {replicaCount: 1}\n`).join('')
  const spec = 'replicas: {{ get (get (toJson .Values | fromJson) "web") "replicaCount" }}'
  expect(patchOf(chart(`${others}web: {replicaCount: 1}`, { spec }), [REPLICAS]).values).toEqual({
    web: { replicaCount: 3 },
  })
})

test.each([
  ['kind: PodDisruptionBudget', 'kind: Widget'],
  ['name: web-budget,', 'name: web-budget, namespace: shop,'],
  ['maxUnavailable: 1', 'maxUnavailable: 2'],
  ['{app: web}', '{app: api}'],
  ['{app: web}', '{app: web}, matchExpressions: [{key: a, operator: Exists}]'],
])('a budget of the chart is not the wanted one if %j is %j', (from, to) => {
  const more = budget('pdb.enabled', ['maxUnavailable: 1']).replace(from, to)
  expect(patchOf(chart('pdb: {enabled: false}', { more }), [BUDGET]).type).toBe('rendered')
})

test.each([
  [REPLICAS, ['@@ web/templates/all.yaml:5: in spec of Deployment default/web', '- replicas: 1', '+ replicas: 3']],
  [
    set('spec.replicas', undefined),
    ['@@ web/templates/all.yaml:5: in spec of Deployment default/web', '- replicas: 1'],
  ],
  [
    set('spec.strategy.type', 'Recreate'),
    ['@@ web/templates/all.yaml:4: in spec of Deployment default/web', '+ strategy:', '+   type: Recreate'],
  ],
  [BUDGET, expect.arrayContaining(['@@ a new template beside web/templates/all.yaml', '+ kind: PodDisruptionBudget'])],
])('without a value, the edit of the template is shown: %#', (change, lines) => {
  expect(patchOf(chart('', { spec: 'replicas: 1' }), [change]).templateEdits).toEqual(lines)
})
