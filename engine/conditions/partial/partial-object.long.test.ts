import { expect, test } from 'vitest'
import { explainCondition } from '../../check/checks/explain/explain.ts'
import '../../parts/index.ts'
import { runCheckOf, workload } from '../../check/checks/exhaustive-fixtures.ts'
import { checkWith, object, pod, snapshotWith } from '../../check/checks/fixtures.ts'
import { stepsText } from '../../check/checks/verdicts/counterexample.ts'

const conditionOf = (text) => checkWith(`expect: [{always: ${text}}]`).expect[0].condition

const containers = [
  { name: 'proxy', args: ['a', 'b'] },
  { name: 'main', resources: { limits: { cpu: '500m', memory: '1Gi' } }, securityContext: {} },
]
const conditions = [
  { type: 'PodScheduled', status: 'True' },
  { type: 'Ready', status: 'False' },
]
const openAPIV3Schema = { properties: { spec: { properties: { size: {} } }, status: { properties: { phase: {} } } } }
const snapshot = snapshotWith(
  pod('web', { containers }, { conditions, containerStatuses: [{ name: 'main', state: { running: {} } }] }),
  pod('kube-system/dns'),
  object('Deployment', 'shop/web', { spec: { replicas: 2 }, status: {} }),
  object('Secret', 'db', { data: { password: 'aHVudGVyMg==' } }),
  object('CustomResourceDefinition', 'widgets.example.com', {
    spec: { group: 'example.com', names: { kind: 'Widget' }, versions: [{ name: 'v1', schema: { openAPIV3Schema } }] },
  }),
  object('Widget', 'a', { spec: { size: 1 } }),
)

test.each([
  '{kind: Deployment, metadata: {name: web}, spec: {replicas: 2}}',
  '{apiVersion: apps/v1, kind: Deployment, status: {readyReplicas: 0}}',
  '{kind: Pod, metadata: {labels: {app: web}, deletionTimestamp: null}}',
  '{kind: Pod, metadata: {name: dns, namespace: kube-system}}',
  '{kind: Pod, status: {conditions: [{type: Ready, status: "False"}]}}',
  '{kind: Pod, spec: {containers: [{name: main, resources: {limits: {cpu: 0.5, memory: 1024Mi}}}]}}',
  '{kind: Pod, spec: {containers: [{args: [a, b]}], initContainers: []}}',
  '{apiVersion: example.com/v1, kind: Widget, spec: {size: 1}}',
])('%s is true', (text) => {
  expect(conditionOf(text).evaluate(snapshot)).toEqual({ mustHold: true, mayHold: true })
})

test.each([
  ['{kind: Pod, metadata: {name: dns}}', 'there is no Pod with {name: dns}'],
  ['{kind: Deployment, status: {readyReplicas: 2}}', 'Deployment shop/web: status.readyReplicas is 0, but should be 2'],
  [
    '{kind: Pod, status: {conditions: [{type: Ready, status: "True"}]}}',
    'Pod web: status.conditions[type=Ready].status is "False", but should be "True"',
  ],
  [
    '{kind: Pod, spec: {containers: [{name: proxy, args: [a]}]}}',
    'Pod web: spec.containers[name=proxy].args is a list of 2 items, but should be a list of 1 item',
  ],
  [
    '{kind: Pod, spec: {containers: [{name: main, securityContext: {runAsUser: 0}}]}}',
    'Pod web: spec.containers[name=main].securityContext.runAsUser is absent, but should be 0',
  ],
  [
    '{kind: Pod, status: {containerStatuses: [{name: main, state: {terminated: {exitCode: 0}}}]}}',
    'Pod web: status.containerStatuses[name=main].state.terminated is absent, but should be present',
  ],
  ['{kind: Secret, data: {password: b3RoZXI=}}', 'Secret db: data.password does not have the expected value'],
])('%s is false', (text, message) => {
  expect(conditionOf(text).evaluate(snapshot).mayHold).toBe(false)
  expect(explainCondition(conditionOf(text), snapshot, true).message).toBe(message)
})

test('neither the expected nor the stored value of a credential is shown', () => {
  const spec = (value) => ({ containers: [{ name: 'main', env: [{ name: 'DB_PASSWORD', value }] }] })
  const condition = conditionOf(JSON.stringify({ kind: 'Pod', spec: spec('swordfish') }))
  expect(condition.text).toContain('{name: DB_PASSWORD, value: "(hidden)"}')
  expect(explainCondition(condition, snapshotWith(pod('web', spec('hunter2'))), true).message).toBe(
    'Pod web: spec.containers[name=main].env[name=DB_PASSWORD].value does not have the expected value',
  )
})

test('an Event that is recorded during a run is seen', () => {
  const steps = [{ run: 'kubectl rollout restart deployment/web' }]
  const spec = { runs: 1, steps, expect: [{ never: { kind: 'Event', reason: 'Killing' } }] }
  expect(runCheckOf(spec, workload('web')).expectations[0].verdict).toBe('broken')
})

test('the text of a condition hides the values of a Secret', () => {
  expect(conditionOf('{kind: Secret, data: {a: b3RoZXI=}}').text).toBe('{kind: Secret, data: {a: "(hidden)"}}')
})

test.each([
  ['{kind: Deploymnet}', 'always.kind: there is no built-in kind'],
  ['{metadata: {name: a}}', 'without "kind"'],
  ['{apiVersion: app/v1, kind: Deployment}', 'as apps/v1'],
  ['{kind: Pod, status: {phse: Failed}}', 'always.status.phse: PodStatus has no such field'],
  ['{kind: Pod, status: {phase: Faild}}', 'never has this value'],
  ['{kind: Pod, status: {conditions: [{status: true}]}}', 'must be a string'],
  ['{kind: Pod, status: {conditions: [{status: "false"}]}}', 'never has this value'],
  ['{kind: Pod, spec: {containers: {name: a}}}', 'must be a list'],
  ['{kind: Pod, spec: {overhead: {cpu: lots}}}', 'must be a quantity'],
  ['{kind: Deployment, spec: {(replicas > 1): true}}', 'not supported'],
  ['{kind: Secret, data: {a: "(hidden)"}}', 'must be a value in base64'],
  ['{kind: Secret, stringData: {a: b}}', 'does not store'],
  ['{kind: Node, metadata: {namespace: a}}', 'has no namespace'],
])('%s is an error', (text, message) => {
  expect(() => conditionOf(text)).toThrow(message)
})

test.each([
  ['{kind: Deployment, metadata: {name: wbe}, spec: {replicas: 0}}', 'unmatched-object', 'web'],
  ['{apiVersion: example.com/v1, kind: Widgte}', 'unknown-custom-kind', 'example.com/v1 Widget'],
  ['{apiVersion: example.com/v1, kind: Widget, spec: {szie: 1}}', 'custom-schema-mismatch', 'size'],
  ['{kind: Pod, metadata: {name: debug}}', undefined, undefined],
  ['{kind: Pod, metadata: {name: debug, namespace: defalt}}', 'value-never-seen', 'default'],
  ['{kind: Pod, status: {conditions: [{type: Redy, status: "False"}]}}', 'value-never-seen', 'Ready'],
  ['{kind: Pod, status: {containerStatuses: [{name: mian, ready: false}]}}', 'value-never-seen', 'main'],
  ['{kind: Pod, status: {reason: Evictd}}', 'value-never-seen', 'Evicted'],
  ['{kind: Pod, status: {reason: Evicted, conditions: [{type: ReadyForTraffic}]}}', undefined, undefined],
  ['{kind: Pod, spec: {containers: [{name: main, image: b}, {name: debug}]}}', undefined, undefined],
])('%s has the mismatch %s', (text, type, suggestion) => {
  const mismatch = conditionOf(text)
    .references.find(({ matches }) => !matches(snapshot))
    ?.mismatchIn(snapshot)
  expect([mismatch?.type, mismatch?.suggestion]).toEqual([type, suggestion])
})

test('a status that no controller writes, and a made-up field, are not modelled', () => {
  const status = conditionOf('{apiVersion: example.com/v1, kind: Widget, status: {phase: Done}}')
  expect(status.evaluate(snapshot).unmodelled.type).toBe('custom-status')
  const assumed = {
    fields: [{ object: 'Secret default/tls', field: 'name', resources: ['secrets'], identifiers: ['tls'] }],
  }
  const dependencyOf = (name) =>
    conditionOf(`{kind: Secret, metadata: {name: ${name}}}`).evaluate({ ...snapshot, assumed }).unmodelled
  expect([dependencyOf('tls')?.type, dependencyOf('db')]).toEqual(['assumed-field', undefined])
})

test('a wait for a partial object is printed as YAML that reads back the same', () => {
  const step = '{after: 0s, wait: {kind: Pod, status: {conditions: [{type: Ready, status: "True"}]}}, within: 30s}'
  expect(stepsText(checkWith(`expect: [{always: ready}], steps: [${step}]`).steps)).toEqual([step])
})
