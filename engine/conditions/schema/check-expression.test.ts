import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { checkWith, object, pod, snapshotWith } from '../../check/checks/fixtures.ts'
import { compileCondition } from '../expression.ts'
import { describeConditionMistake } from '../problems/invalid-condition.ts'
import { describeMismatch } from '../problems/name-mismatch.ts'

const WORKLOADS = 'dyn(deployments) + dyn(statefulsets) + dyn(daemonsets)'
const ofPod = (body) => `pods.exists(p, ${body})`
const ofContainer = (body) => ofPod(`p.spec.containers.exists(c, ${body})`)
const ofWidget = (body) => `objects('widgets.example.com').exists(w, ${body})`

function fixOf(text) {
  const result = compileCondition(text, 'bool', text.includes('object.') ? { forEach: WORKLOADS } : {})
  return result.type && describeConditionMistake(result).fix
}

test.each([
  ["services.exists(s, s.spec.type == 'Nodeport')", '"NodePort"'],
  ["services.all(s, 'Nodeport' != s.spec.type)", '"NodePort"'],
  ["services.exists(s, s.spec.type in ['LoadBalancer', 'Nodeport'])", '"NodePort"'],
  ["'Nodeport' in services.filter(s, true).map(s, s.spec.type)", '"NodePort"'],
  ["['Nodeport'].exists(t, services[0].spec.type == t)", '"NodePort"'],
  ["services.exists(s, s.spec.?type.orValue('') == 'Nodeport')", '"NodePort"'],
  ["services.exists(s, s.spec.?type.orValue('ClusterIp') == 'ClusterIP')", '"ClusterIP"'],
  ["services.exists(s, s.spec.?type.orValue('ClusterIp') == 'ClusterIp')", '"ClusterIP"'],
  ["services.exists(s, s.spec.?type == optional.of('Nodeport'))", '"NodePort"'],
  ["at('up', services).exists(s, s.spec.type == 'Nodeport')", '"NodePort"'],
  ["networkpolicies.exists(n, n.spec.policyTypes == ['ingress'])", '"Ingress"'],
  ["networkpolicies.exists(n, sets.contains(n.spec.policyTypes, ['egress']))", '"Egress"'],
  [ofPod("p.status.phase == 'CrashLoopBackOff'"), 'Use one of Failed'],
  [ofPod("p.status.?conditions.orValue([]).exists(c, c.status == 'false')"), '"False"'],
  [ofPod('p.status.conditions.exists(c, c.status == true)'), '"True"'],
  ["runningPods().labelled('a=b').ready().exists(p, has(p.spec.hostPid))", '"hostPID"'],
  ["runningPods().exists(p, 'hostPid' in p.spec)", '"hostPID"'],
  ["objects('deployments.apps').exists(d, d['spec'][?'replica'].hasValue())", '"replicas"'],
  ['runningPods().map(p, p.spec.containers).flatten().exists(i, c, has(c.imag))', '"image"'],
  [ofWidget('has(w.metadata.lables)'), '"labels"'],
  ['has(object.spec.strategy.typ)', '"type"'],
  ["object.spec.replicas == '1'", 'without quotes'],
  ['object.metadata.labels.version == 1', 'in quotes'],
  ['object.metadata.name == object.spec.replicas', 'Change'],
  ["services.exists(s, s.spec.ports[0].targetPort == '8080')", 'without quotes'],
  [ofContainer("c.resources.limits.memory == '1GB'"), '"1Gi"'],
  ["quantity('512mi').isInteger()", '"512Mi"'],
  ['ready(pods)', 'pods.all'],
])('%s is an error whose fix has %s', (text, fix) => {
  expect(fixOf(text)).toContain(fix)
})

test.each([
  'has(object.spec.volumeClaimTemplates)',
  'object.spec.replicas > 1.5 && object.spec.replicas != 2.0 && object.spec.paused != null',
  "object.spec.?strategy.orValue({}).?type.orValue('unset') != 'unset'",
  'object.spec.template.metadata.labels == object.spec.selector.matchLabels',
  'object.spec.selector.matchLabels.all(k, object.metadata.labels[k] != k)',
  "object.spec.strategy.rollingUpdate.maxUnavailable in [dyn(0), dyn('0'), dyn('0%')]",
  "string(object.spec.replicas) == '1'",
  ofPod("p.status.?phase.orValue('unknown') == 'Running' || p.status.phase.lowerAscii() == 'running'"),
  ofPod("p.status.phase + '!' == 'Running!' && [{'a': 1}].all(p, p.a == 1)"),
  ofPod("(has(p.status.phase) ? p.status.phase : 'new') == 'new'"),
  ofContainer("c.resources.limits.?memory.orValue('none') != 'none' && c.resources.limits.cpu != ''"),
  "['Running', 'web'].exists(x, x == 'web')",
  ofPod("[['web', 'Running']].all(pair, p.metadata.name == pair[0] && p.status.phase == pair[1])"),
  ofPod("p.status.conditions[0].?status.orValue('false') == 'True'"),
])('%s is no error', (text) => {
  expect(fixOf(text)).toBeUndefined()
})

const spec = {
  properties: {
    size: { type: 'integer' },
    tier: { type: 'string', enum: ['Gold', 'Silver'] },
    memory: { 'x-kubernetes-int-or-string': true, pattern: '^[0-9]+([KMGTPE]i)?$' },
    extra: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true, properties: {} },
  },
}
const versions = [{ name: 'v1', schema: { openAPIV3Schema: { properties: { spec, status: {} } } } }]
const snapshot = snapshotWith(
  pod(
    'web',
    { containers: [{ name: 'main', resources: { limits: { memory: '1Gi', cpu: '500m' } } }] },
    { conditions: [{ type: 'Reads' }], containerStatuses: [{ state: { terminated: { reason: 'OOMKilled' } } }] },
  ),
  object('CustomResourceDefinition', 'widgets.example.com', {
    spec: { group: 'example.com', names: { kind: 'Widget' }, versions },
  }),
  object('Widget', 'a', { spec: { memory: '1Gi' } }),
)
const conditionOf = (written) => checkWith(`expect: [{always: ${JSON.stringify(written)}}]`).expect[0].condition
const widget = (fields) => ({ apiVersion: 'example.com/v1', kind: 'Widget', ...fields })

test.each([
  ofContainer("c.resources.limits.memory == '1024Mi' && c.resources.limits.memory == '1Gi'"),
  ofContainer("c.resources.limits['memory'] > '512Mi' && '1' > c.resources.limits.cpu"),
  ofContainer("c.resources.limits.cpu in ['0.5', '2'] && 'cpu' in c.resources.limits"),
  ofContainer("c.resources.limits == {'memory': '1024Mi', 'cpu': '0.5'}"),
  ofContainer("c.resources.?requests.cpu.orValue('') == '' && c.resources.limits.cpu != ''"),
  ofContainer("c.resources.limits.?memory == optional.of('1024Mi')"),
  ofContainer("dyn(c).resources.limits.cpu < 1 && dyn(c).resources.limits.memory == quantity('1Gi')"),
  ofContainer("c.resources.limits.memory in {'1Gi': 'small'}"),
  ofWidget("w.spec.memory > '512Mi'"),
  widget({ spec: { memory: '1024Mi' } }),
  "'1Gi' != '1024Mi'",
])('quantities are compared by value: %j', (written) => {
  expect(conditionOf(written).evaluate(snapshot).mustHold).toBe(true)
})

const status = (fields) => ({ kind: 'Pod', status: fields })
const container = (fields) => ({ kind: 'Pod', spec: { containers: [fields] } })
const waiting = (reason) => [
  ofPod(`p.status.containerStatuses.exists(s, s.state.waiting.reason == '${reason}')`),
  status({ containerStatuses: [{ state: { waiting: { reason } } }] }),
]
const condition = (type) => [
  ofPod(`p.status.conditions.exists(c, c.type == '${type}')`),
  status({ conditions: [{ type }] }),
]
const capability = (name) => [
  ofContainer(`'${name}' in c.securityContext.capabilities.add`),
  container({ securityContext: { capabilities: { add: [name] } } }),
]
const limit = (name) => [
  ofContainer(`'${name}' in c.resources.limits`),
  container({ resources: { limits: { [name]: 1 } } }),
]

function mismatchFixOf(written) {
  const unmatched = conditionOf(written).references.find(({ matches }) => !matches(snapshot))
  return unmatched ? describeMismatch(unmatched.mismatchIn(snapshot)).fix : 'none'
}

test.each([
  [...waiting('CrashLoopBackoff'), '"CrashLoopBackOff"'],
  [...waiting('OOMKilled'), 'usual values'],
  [...waiting('PostStartHookError'), 'none'],
  [...condition('Redy'), '"Ready"'],
  [...condition('Reads'), 'none'],
  [...condition('example.com/ready'), 'none'],
  [...capability('CAP_SYS_ADMIN'), '"SYS_ADMIN"'],
  [...capability('SYS_TIME'), 'none'],
  [...limit('mem'), '"memory"'],
  [...limit('nvidia.com/gpu'), 'none'],
  [ofWidget('has(w.spec.szie)'), widget({ spec: { szie: 1 } }), '"size"'],
  [ofWidget("w.spec.tier == 'gold'"), widget({ spec: { tier: 'gold' } }), '"Gold"'],
  [ofWidget("w.spec.size == '1'"), widget({ spec: { size: '1' } }), 'without quotes'],
  [ofWidget("w.spec.memory == '1GB'"), widget({ spec: { memory: '1GB' } }), '"1Gi"'],
  [ofWidget('w.spec.extra.a.b == 1'), widget({ spec: { extra: { a: { b: 1 } } } }), 'none'],
  [
    ofWidget("w.status.conditions[0].type == 'ready'"),
    widget({ status: { conditions: [{ type: 'ready' }] } }),
    '"Ready"',
  ],
])('%s and %j get the same fix: %s', (text, partial, fix) => {
  expect(mismatchFixOf(text)).toContain(fix)
  expect(mismatchFixOf(partial)).toBe(mismatchFixOf(text))
})

test.each([
  "'Pulling' in events.map(e, e.reason)",
  ofWidget("w.status.conditions.exists(c, c.type in ['Upgraded', 'Processing'])"),
])('a common value is no typo of a similar one: %s', (text) => {
  expect(mismatchFixOf(text)).toBe('none')
})

test('a second spelling beside the usual one is not suspect', () => {
  expect(mismatchFixOf(ofContainer("c.securityContext.capabilities.drop.exists(d, d in ['ALL', 'all'])"))).toBe('none')
})
