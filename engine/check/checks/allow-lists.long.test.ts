/** `exactly` and `atMost` notice everything beyond their list, and accept every way to write what is in it. */
import '../../parts/index.ts'
import { describe, expect, test } from 'vitest'
import { compileCondition } from '../../conditions/expression.ts'
import { describeCallMistake } from '../../conditions/problems/invalid-call.ts'
import { breachOf } from './causes/breaches/breach.ts'
import { manifest, runBriefly, workload } from './exhaustive-fixtures.ts'
import { explainCondition } from './explain/explain.ts'
import { object, pod, snapshotWith } from './fixtures.ts'

/** `held`, or the explanation. The player must have a story for it too. */
function outcomeOf(text: string, ...objects): string {
  const condition = compileCondition(text, 'bool', { expected: true })
  const snapshot = snapshotWith(...objects)
  if (condition.evaluate(snapshot).mustHold) {
    const unmatched = condition.references.find(({ matches }) => !matches(snapshot))
    return unmatched ? `did you mean ${unmatched.mismatchIn(snapshot).suggestion}` : 'held'
  }
  const explanation = explainCondition(condition, snapshot, true)
  expect(breachOf({ monitor: { expectation: { is: 'always', condition } }, snapshot, explanation }).type).toBe('rule')
  return explanation.message
}

const verdictsOf = (spec, objects) => runBriefly(spec, objects).expectations.map(({ verdict }) => verdict)

describe('permissions', () => {
  const ACCOUNT = { kind: 'ServiceAccount', name: 'default', namespace: 'default' }
  const RBAC = 'rbac.authorization.k8s.io'
  const OWN = "permissions('serviceaccount:default/default')"
  const rule = (resource, fields = {}) => ({ apiGroups: [''], resources: [resource], verbs: ['get'], ...fields })
  const grant = (name, granted, kind = 'RoleBinding', subject = ACCOUNT) => [
    object('ClusterRole', name, { rules: [granted] }),
    object(kind, name, { roleRef: { kind: 'ClusterRole', name }, subjects: [subject] }),
  ]
  const entry = (resource, more = '') => `[{'verbs': ['get'], 'resources': ['${resource}']${more}}]`

  test.each([
    ['held', []],
    ['held', grant('x', rule('nodes'))],
    ['held', grant('x', rule('podsecuritypolicies', { apiGroups: ['policy'], verbs: ['use'] }))],
    ['held', grant('x', rule('nodes', { verbs: ['proxy'] }), 'ClusterRoleBinding')],
    ['can impersonate-on:user-info:get pods', grant('x', rule('pods', { verbs: ['impersonate-on:user-info:get'] }))],
    ['can get pods in namespace "default", through RoleBinding default/x', grant('x', rule('pods'))],
    ['can * pods "web"', grant('x', rule('pods', { verbs: ['*'], resourceNames: ['web'] }))],
    ['can get * ', grant('x', rule('*'))],
    ['can get secrets', grant('x', rule('secrets', { apiGroups: ['*'] }))],
    ['can get pods/exec', grant('x', rule('pods/exec'))],
    ['can get */scale', grant('x', rule('*/scale'))],
    ['can get *.apps/scale', grant('x', rule('*/scale', { apiGroups: ['apps'] }))],
    ['can get namespaces', grant('x', rule('namespaces'))],
    ['can get nodes/proxy', grant('x', rule('nodes/proxy'), 'ClusterRoleBinding')],
    ['can impersonate users', grant('x', rule('users', { verbs: ['impersonate'] }), 'ClusterRoleBinding')],
    ['can sync apps.acme.io', grant('x', rule('apps', { apiGroups: ['acme.io'], verbs: ['sync'] }))],
    ['can get /metrics', grant('x', { nonResourceURLs: ['/metrics'], verbs: ['get'] }, 'ClusterRoleBinding')],
    ['can post /*', grant('x', { nonResourceURLs: ['*'], verbs: ['post'] }, 'ClusterRoleBinding')],
    ['can bind clusterroles', grant('x', rule('clusterroles', { apiGroups: [RBAC], verbs: ['bind'] }))],
    ['can bind clusterroles', grant('x', rule('clusterroles', { apiGroups: [RBAC], verbs: ['*'] }))],
    ['kubeadm:x', grant('kubeadm:x', rule('secrets'), 'RoleBinding', { kind: 'Group', name: 'system:authenticated' })],
    ['at the cluster scope', grant('x', rule('pods', { resourceNames: ['web'] }), 'ClusterRoleBinding')],
    ...['system:authenticated', 'system:serviceaccounts', 'system:serviceaccounts:default'].map((name) => [
      'ClusterRoleBinding system:x',
      grant('system:x', rule('secrets'), 'ClusterRoleBinding', { kind: 'Group', name }),
    ]),
  ])('a further grant (%#): %s', (outcome, objects) => {
    const needed = grant('needed', rule('pods', { resourceNames: ['web'] }))
    expect(outcomeOf(`${OWN}.exactly(${entry('pods', ", 'names': ['web']")})`, ...needed, ...objects)).toContain(
      outcome,
    )
  })

  test.each([
    [`exactly(${entry('pods')})`, 'cannot get pods', []],
    [`atMost(${entry('pods')})`, 'held', []],
    [`exactly(${entry('a.b/c\\nd')})`, 'cannot get', []],
    [`exactly(${entry('/*')})`, 'held', grant('x', { nonResourceURLs: ['*'], verbs: ['get'] }, 'ClusterRoleBinding')],
    [
      `exactly(${entry('deployments/scale')})`,
      'held',
      grant('x', rule('deployments/scale', { apiGroups: ['apps', 'extensions'] })),
    ],
    [
      "exactly([{'verbs': ['bind'], 'resources': ['clusterroles'], 'namespace': 'default'}])",
      'held',
      grant('x', rule('clusterroles', { apiGroups: [RBAC], verbs: ['bind'] })),
    ],
    [`exactly(${entry('nodes')})`, 'held', grant('x', rule('nodes'), 'ClusterRoleBinding')],
    [`exactly(${entry('pods.*')})`, 'held', grant('x', rule('pods', { apiGroups: ['*'] }))],
    [`atMost(${entry('*', ", 'namespace': '*'")})`, 'held', grant('x', rule('pods/log'), 'ClusterRoleBinding')],
    [`atMost(${entry('pods', ", 'namespace': 'defualt'")})`, 'did you mean default', []],
    ["atMost([{'clusterRole': 'view'}])", 'held', grant('x', rule('pods'))],
    ["atMost([{'clusterRole': 'veiw'}])", 'did you mean view', []],
  ])('%s: %s', (call, outcome, objects) => {
    expect(outcomeOf(`${OWN}.${call}`, ...objects)).toContain(outcome)
  })

  test('aggregated roles, unknown roles and later changes count', () => {
    const rbac = (...args) => manifest(`${RBAC}/v1`, ...args)
    const binding = rbac('RoleBinding', 'a', {
      roleRef: { kind: 'ClusterRole', name: 'platform' },
      subjects: [ACCOUNT],
    })
    const whole = rbac('ClusterRole', 'platform', {
      aggregationRule: { clusterRoleSelectors: [{ matchLabels: { part: 'a' } }] },
    })
    const objects = [binding, whole, rbac('ClusterRole', 'part', { rules: [rule('secrets')] })]
    const spec = { expect: [{ always: `${OWN}.atMost([])` }] }
    expect(verdictsOf(spec, [binding])).toEqual(['undecided'])
    expect(verdictsOf(spec, objects)).toEqual(['held'])
    const run = `kubectl patch clusterrole system:basic-user -p '${JSON.stringify({ rules: [rule('secrets')] })}'`
    expect(verdictsOf({ ...spec, steps: [{ run }] }, objects)).toEqual(['broken'])
    expect(verdictsOf({ ...spec, steps: [{ run: 'kubectl label clusterrole part part=a' }] }, objects)).toEqual([
      'broken',
    ])
  })
})

describe('connections', () => {
  const pods = (matchLabels) => ({ podSelector: { matchLabels } })
  const WEB = pods({ app: 'web' })
  const ports = [{ port: 5432 }]
  const policy = (app, type, ...rules) =>
    object('NetworkPolicy', app, { spec: { ...pods({ app }), policyTypes: [type], [type.toLowerCase()]: rules } })
  const admitting = (...from) => policy('db', 'Ingress', { from, ports })
  const SHOP = [
    pod('db', { containers: [{ name: 'db', ports: [{ name: 'sql', containerPort: 5432 }] }] }),
    pod('web', {}, {}, { labels: { app: 'web', tier: 'front' } }),
  ]
  const template = { metadata: { labels: { tier: 'front' } }, spec: { containers: [] } }
  const ONLY_WEB = "clients('app=db').exactly([{'selector': 'app=web', 'ports': [5432]}])"

  test.each([
    ['held', [admitting(WEB)]],
    ['held', [admitting(pods({ tier: 'front' }))]],
    ['held', [admitting(pods({ app: 'web', tier: 'front' }))]],
    ['held', [policy('db', 'Ingress', { from: [WEB], ports: [{ port: 'sql' }] })]],
    ['no NetworkPolicy restricts the ingress', []],
    ['no ingress rule', [policy('db', 'Ingress')]],
    ['no egress rule', [admitting(WEB), policy('web', 'Egress')]],
    [
      'port 80/TCP of Pod db: it is allowed by spec.ingress[0] of NetworkPolicy default/db',
      [policy('db', 'Ingress', { from: [WEB] })],
    ],
    ['5432/UDP', [policy('db', 'Ingress', { from: [WEB], ports: [...ports, { port: 5432, protocol: 'UDP' }] })]],
    ['outside address', [admitting(WEB, { ipBlock: { cidr: '0.0.0.0/0', except: ['10.0.0.0/8'] } })]],
    ['with the address 10.244.9.0', [admitting(WEB, { ipBlock: { cidr: '10.244.9.0/24' } })]],
    ['app=web in the namespace', [admitting({ ...WEB, namespaceSelector: {} })]],
    ['a new namespace', [admitting(WEB, { namespaceSelector: { matchLabels: { team: 'a' } } })]],
    ['without labels', [admitting({ podSelector: {} })]],
    ['app=db', [admitting(WEB, pods({ app: 'db' }))]],
    ['app=debug', [admitting(WEB, pods({ app: 'debug', tier: 'front' }))]],
    [
      'tier=test',
      [admitting({ podSelector: { matchExpressions: [{ key: 'tier', operator: 'In', values: ['front', 'test'] }] } })],
    ],
    [
      'a future Pod of Deployment idle',
      [admitting(pods({ tier: 'front' })), object('Deployment', 'idle', { spec: { replicas: 0, template } })],
    ],
    ['Pod agent can connect', [admitting(WEB), pod('agent', { hostNetwork: true })]],
    ['network of its node', [admitting(WEB), pod('db', { hostNetwork: true })]],
  ])('only web (%#): %s', (outcome, objects) => {
    expect(outcomeOf(ONLY_WEB, ...SHOP, ...objects)).toContain(outcome)
  })

  const PROMETHEUS = {
    ...pods({ app: 'prom' }),
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'ops' } },
  }
  const OUTSIDE = policy('web', 'Egress', { to: [{ ipBlock: { cidr: '192.0.2.0/24' } }], ports })
  const EVERY_POD = "namespaces.filter(n, n.metadata.name == 'default').all(n, clients(n).atMost([]))"

  test.each([
    ["clients('app=db').exactly([{'selector': 'app=web'}])", 'held', [admitting(WEB)]],
    ["clients('app=db').exactly([{'selector': 'app=db'}])", 'cannot connect', [policy('db', 'Ingress')]],
    ["clients('app=db').exactly([{'selector': 'app=prom', 'namespace': 'ops'}])", 'held', [admitting(PROMETHEUS)]],
    ["clients('app=db').exactly([{'namespace': 'default'}])", 'held', [admitting({ podSelector: {} })]],
    ["clients('app=bd').atMost([])", 'did you mean app=db', []],
    ["clients('app=db').atMost([{'selector': 'app=wbe'}])", 'did you mean app=web', [policy('db', 'Ingress')]],
    ["destinations('app=web').exactly([{'cidr': '192.0.2.0/24', 'ports': [5432]}])", 'held', [OUTSIDE]],
    ["destinations('app=web').atMost([{'cidr': '192.0.2.0/25'}])", '192.0.2.128', [OUTSIDE]],
    [EVERY_POD, 'of a new Pod without labels', [policy('db', 'Ingress'), policy('web', 'Ingress')]],
    [EVERY_POD, 'held', [object('NetworkPolicy', 'all', { spec: { podSelector: {}, policyTypes: ['Ingress'] } })]],
  ])('%s: %s', (text, outcome, objects) => {
    expect(outcomeOf(text, ...SHOP, ...objects)).toContain(outcome)
  })

  test('a policy that nothing enforces proves nothing', () => {
    expect(compileCondition(ONLY_WEB).evaluate(snapshotWith(...SHOP, admitting(WEB))).unmodelled.type).toBe(
      'unenforced-policy',
    )
  })

  test.each([
    ['kubectl rollout restart deployment', 'held'],
    ['kubectl delete networkpolicy db', 'broken'],
    [`kubectl run agent --image=nginx --overrides='{"spec": {"hostNetwork": true}}'`, 'broken'],
  ])('after %s, it is %s', (run, verdict) => {
    const objects = [
      ...workload('db'),
      ...workload('web'),
      manifest('networking.k8s.io/v1', 'NetworkPolicy', 'db', { spec: admitting(WEB).spec }),
    ]
    expect(verdictsOf({ steps: [{ run }], expect: [{ always: ONLY_WEB }] }, objects)).toEqual([verdict])
  })
})

test.each([
  ["permissions('ci').atMost([])", 'serviceaccount:NAMESPACE/NAME'],
  ["permissions('user:a').atMost([{'verb': ['get']}])", '"verbs"'],
  ["permissions('user:a').atMost([{'verbs': ['get']}])", 'Add it'],
  ["permissions('user:a').atMost([{'verbs': ['gte'], 'resources': ['pods']}])", '"get"'],
  ["pods.all(p, permissions(p).atMost([{'verbs': ['get'], 'resources': ['secret']}]))", '"secrets"'],
  ["clients('a in b').atMost([])", 'app=db'],
  ["clients('a').atMost(['app=web'])", "{'selector'"],
  ["clients('a').atMost([{'ports': [70000]}])", '53/UDP'],
  ["clients('a').atMost([{'ports': []}])", '53/UDP'],
  ["clients('a').atMost([{'ports': [{'toString': 1}]}])", '53/UDP'],
  ["clients('a').atMost([{'cidr': '10.0.0/8'}])", '192.0.2.0/24'],
  ["clients('a').atMost([{'cidr': '10.0.0.0/8', 'selector': 'a'}])", 'two entries'],
])('%s is a mistake', (text, fix) => {
  expect(describeCallMistake(compileCondition(text)).fix).toContain(fix)
})
