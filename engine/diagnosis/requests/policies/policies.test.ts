import { expect, test } from 'vitest'
import { NAMESPACE_NAME_LABEL } from '../../../api/well-known-names.ts'
import { selectsPod } from '../../../node/network/network-policy.ts'
import { stableLabelsOf } from './addition.ts'
import { denialsOf } from './denials.ts'
import { denialChain } from './near-miss.ts'
import { sideEffectOfAdditions } from './side-effects.ts'

const selecting = (matchLabels) => ({ podSelector: { matchLabels } })

const policy = (name, labels, type = 'Ingress', rules = undefined, namespace = 'default') => ({
  kind: 'NetworkPolicy',
  metadata: { name, namespace },
  spec: { ...selecting(labels), policyTypes: [type], [type.toLowerCase()]: rules },
})

function workload(name, { selector = { app: name }, labels = {}, namespace = 'default' } = {}) {
  const template = { metadata: { labels: { ...selector, ...labels } }, spec: { containers: [] } }
  return { kind: 'Deployment', metadata: { name, namespace }, spec: { selector: { matchLabels: selector }, template } }
}

function endOf(object, policies) {
  const { name, namespace } = object.metadata
  const pod = { ...object.spec.template, metadata: { ...object.spec.template.metadata, name, namespace } }
  return {
    pod,
    workload: object,
    namespaceLabels: { [NAMESPACE_NAME_LABEL]: namespace },
    policies: policies.filter((one) => one.metadata.namespace === namespace && selectsPod(one, pod)),
    openPorts: () => [],
    idlePolicies: () => [],
  }
}

/** The first workload connects to the second. */
function advice(workloads, policies, port = 80, protocol = 'tcp') {
  const ends = workloads.map((one) => endOf(one, policies))
  const packet = { protocol, source: '10.244.0.2', destination: '10.244.0.3', destinationPort: port }
  const chains = denialsOf({ packet, source: ends[0], target: ends[1], dialedPort: port }).map((one) =>
    denialChain(one),
  )
  const additions = chains.map(([{ cause }]) => cause.admission.addition)
  return { additions, sideEffect: sideEffectOfAdditions(chains, () => ends) }
}

const WEB = workload('web', { labels: { version: 'v1' } })
const API = workload('api', { labels: { tier: 'back' } })
const FROM_WEB = { from: [selecting({ app: 'web' })], ports: [{ port: 80, protocol: 'TCP' }] }
const NEW_POLICY = { type: 'policy', policy: policy('api-80-from-web', { app: 'api' }, 'Ingress', [FROM_WEB]) }

test.each([
  ['the whole namespace', {}, NEW_POLICY],
  ['a label that other workloads may have', { tier: 'back' }, NEW_POLICY],
  ['the workload', { app: 'api' }, { type: 'rule', policy: 'deny', rule: FROM_WEB }],
  ['some Pods of the workload', { app: 'api', tier: 'back' }, { type: 'rule', policy: 'deny', rule: FROM_WEB }],
])('a policy for %s', (_title, labels, addition) => {
  const found = advice([WEB, API, workload('db', { labels: { tier: 'back' } })], [policy('deny', labels)])
  expect(found).toMatchObject({ additions: [addition], sideEffect: undefined })
  expect(JSON.stringify(found)).not.toContain('v1"}')
})

test('a peer in another namespace is selected with its namespace', () => {
  const { additions } = advice([WEB, workload('api', { namespace: 'shop' })], [policy('deny', {}, 'Egress')])
  const to = [{ namespaceSelector: { matchLabels: { [NAMESPACE_NAME_LABEL]: 'shop' } }, ...selecting({ app: 'api' }) }]
  expect(additions).toMatchObject([{ policy: policy('web-to-api-in-shop-80', { app: 'web' }, 'Egress', [{ to }]) }])
})

const DNS = workload('coredns', { selector: { 'k8s-app': 'kube-dns' }, namespace: 'kube-system' })
const toPort = (port) => [{ ports: [{ port, protocol: 'TCP' }] }]

test.each([
  [
    'denies all egress',
    [policy('deny', {}, 'Egress')],
    { type: 'policy', policy: { metadata: { name: 'web-to-dns' } } },
  ],
  ['allows some egress', [policy('deny', {}, 'Egress'), policy('some', {}, 'Egress', toPort(80))], { policy: 'some' }],
  [
    'names port 53',
    [policy('web', { app: 'web' }, 'Egress', toPort(80)), policy('dns', {}, 'Egress', toPort(53))],
    { policy: 'dns' },
  ],
])('the rule for DNS, beside a policy that %s', (_title, policies, addition) => {
  expect(advice([WEB, DNS, API], policies, 53, 'udp')).toMatchObject({ additions: [addition], sideEffect: undefined })
})

const sharing = (app, labels = {}) => workload('worker', { selector: { app, role: 'worker' }, labels })

test.each([
  ['both ends deny', [], [policy('in', {}), policy('out', {}, 'Egress')], undefined],
  [
    "another workload has the client's labels",
    [sharing('web')],
    [policy('deny', {})],
    { change: 'opened', from: 'Deployment default/worker', to: 'Deployment default/api' },
  ],
  [
    'that workload may not connect anyway',
    [sharing('web')],
    [policy('deny', {}), policy('out', { role: 'worker' }, 'Egress')],
    undefined,
  ],
  [
    "another isolated workload has the server's labels",
    [sharing('api')],
    [policy('deny', {})],
    { change: 'opened', from: 'Deployment default/web', to: 'Deployment default/worker' },
  ],
  [
    "a workload without a policy has the server's labels",
    [sharing('api')],
    [policy('deny', { tier: 'back' })],
    { change: 'closed', to: 'Deployment default/worker' },
  ],
])('the side effect of an addition if %s', (_title, others, policies, sideEffect) => {
  expect(advice([WEB, API, ...others], policies)).toMatchObject({ sideEffect })
})

const withLabels = (kind, labels, spec = {}) => ({
  kind,
  metadata: { name: 'once', labels },
  spec: { template: { metadata: { labels } }, ...spec },
})
const GENERATED = { 'batch.kubernetes.io/controller-uid': '1' }

test.each([
  [withLabels('Pod', { run: 'once', version: 'v1' }), { run: 'once' }],
  [withLabels('Pod', {}), undefined],
  [withLabels('Job', { app: 'a', ...GENERATED }, { selector: { matchLabels: GENERATED } }), { app: 'a' }],
  [withLabels('Job', GENERATED), { 'batch.kubernetes.io/job-name': 'once' }],
  [withLabels('ReplicationController', { app: 'a', tier: 'b' }, { selector: { app: 'a' } }), { app: 'a' }],
])('the stable labels of %j', (object, expected) => {
  expect(stableLabelsOf({ workload: object, pod: object })).toEqual(expected)
})

test.each([
  ['Ingress', 'api-80-from-web-in-shop', [workload('web', { namespace: 'shop' }), API]],
  ['Egress', 'web-to-api-in-shop-80', [WEB, workload('api', { namespace: 'shop' })]],
])('a new %s policy does not replace that for a namesake in another namespace', (type, name, workloads) => {
  expect(advice(workloads, [policy('deny', {}, type)]).additions[0].policy.metadata.name).toBe(name)
})

test('port 53 of another server is not added to a policy for the whole namespace', () => {
  const policies = [policy('dns', {}, 'Egress', toPort(443))]
  expect(advice([WEB, API, DNS], policies, 53, 'udp').additions).toMatchObject([
    { type: 'policy', policy: { metadata: { name: 'web-to-api-53' } } },
  ])
})
