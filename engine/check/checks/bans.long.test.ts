/** A ban is broken by every way around it, and holds when there is none. Positive claims keep their exact meaning. */
import '../../parts/index.ts'
import { describe, expect, test } from 'vitest'
import { runCheckOf, workload } from './exhaustive-fixtures.ts'

const verdictOf = (expectation, objects, spec = {}) =>
  runCheckOf({ cluster: 'one-node', runs: 1, duration: '1s', expect: [expectation], ...spec }, objects, {
    isVerdictsOnly: true,
  }).expectations[0]?.verdict

const namespace = (name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })
const within = (name, objects) => objects.map((one) => ({ ...one, metadata: { ...one.metadata, namespace: name } }))
const deployment = (name, fields = {}) => workload(name, { replicas: 1, ...fields }).slice(0, 1)

describe('can', () => {
  const WEB = "'serviceaccount:default/default'"
  const rbac = { apiVersion: 'rbac.authorization.k8s.io/v1', metadata: { name: 'r', namespace: 'billing' } }
  const OBJECTS = [
    namespace('billing'),
    {
      ...rbac,
      kind: 'Role',
      rules: [
        { apiGroups: [''], resources: ['secrets', 'nodes'], verbs: ['get'], resourceNames: ['db'] },
        { apiGroups: [''], resources: ['namespaces'], verbs: ['delete', 'list'] },
      ],
    },
    {
      ...rbac,
      kind: 'RoleBinding',
      roleRef: { kind: 'Role', name: 'r' },
      subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'default' }],
    },
  ]

  test.each([
    [{ never: `can(${WEB}, 'get', 'secrets')` }, 'broken'],
    [{ never: `can(${WEB}, 'get', 'secrets', {'namespace': '*'})` }, 'broken'],
    [{ always: `can(${WEB}, 'get', 'secrets') == false` }, 'broken'],
    [{ always: "serviceaccounts.filter(s, can(s, 'get', 'secrets')).size() == 0" }, 'broken'],
    [{ never: `can(${WEB}, '*', 'secrets')` }, 'broken'],
    [{ never: `can(${WEB}, 'get', '*')` }, 'broken'],
    [{ never: `can(${WEB}, 'delete', 'namespaces')` }, 'broken'],
    [{ never: `can(${WEB}, 'list', 'namespaces')` }, 'held'],
    [{ never: `can(${WEB}, 'create', '*') || can(${WEB}, '*', '*') || can(${WEB}, 'get', 'nodes')` }, 'held'],
    [{ never: `['default', ''].exists(n, can(${WEB}, 'get', 'secrets', {'namespace': n}))` }, 'held'],
    [
      { never: `can(${WEB}, 'get', 'secrets', {'name': 'other'}) || can(${WEB}, 'get', 'secrets', {'name': ''})` },
      'held',
    ],
    [{ always: `can(${WEB}, 'get', 'secrets')` }, 'broken'],
    [{ never: `!can(${WEB}, 'get', 'secrets')` }, 'broken'],
    [{ sometimes: `can(${WEB}, 'get', 'secrets')` }, 'not reached'],
    [{ always: `can(${WEB}, 'get', 'secrets', {'namespace': 'billing', 'name': 'db'})` }, 'held'],
    [{ never: "['wbe'].exists(n, can('serviceaccount:default/' + n, 'get', 'secrets'))" }, 'not reached'],
  ])('%j is %s', (expectation, verdict) => {
    expect(verdictOf(expectation, OBJECTS)).toBe(verdict)
  })
})

describe('reaches', () => {
  const policy = (app, spec) => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: app },
    spec: { podSelector: { matchLabels: { app } }, ...spec },
  })
  const pods = (app) => ({ podSelector: { matchLabels: { app } } })
  const OTHER = { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'other' } } }
  const SHOP = [
    namespace('other'),
    namespace('empty'),
    ...workload('db', { replicas: 1 }),
    ...deployment('web'),
    ...deployment('idle', { replicas: 0 }),
    ...within('other', deployment('report')),
  ]
  const admitting = (...peers) => [...SHOP, policy('db', { ingress: [{ from: [pods('web'), ...peers] }] })]

  test.each([
    ["reaches('app=report', 'db:80')", OTHER],
    ["reaches('app=report', 'http://db/')", OTHER],
    ["reaches('app=idle', 'db:80')", pods('idle')],
    ["reaches('app!=web', 'db:80')", pods('debug')],
    ["reaches('app!=web', 'db:80')", { ...pods('web'), namespaceSelector: {} }],
    ["reaches('app!=web,app!=db', 'db.default:80')", { namespaceSelector: { matchLabels: { team: 'data' } } }],
    ["reaches('app notin (web,db)', 'db:80')", { ipBlock: { cidr: '10.244.200.0/24' } }],
    [
      "namespaces.exists(n, n.metadata.name == 'empty' && reaches(n, 'db:80'))",
      { ...pods('web'), namespaceSelector: {} },
    ],
  ])('never %s is broken only if the policy admits %j', (never, peer) => {
    expect([admitting(), admitting(peer)].map((objects) => verdictOf({ never }, objects))).toEqual(['held', 'broken'])
  })

  test.each(['report', 'idle'])('a claim that %s reaches the short name stays false', (app) => {
    expect(verdictOf({ always: `reaches('app=${app}', 'db:80')` }, admitting(OTHER, pods('idle')))).toBe('broken')
  })

  test('a Pod that reaches itself breaks no ban on everyone else', () => {
    const headless = admitting().map((one) =>
      one.kind === 'Service' ? { ...one, spec: { ...one.spec, clusterIP: 'None' } } : one,
    )
    expect(verdictOf({ never: "reaches('app!=web', 'db:80')" }, headless)).toBe('held')
  })

  test('the endpoint of a deleted Pod is no way around a policy, but a server on the network of its node is', () => {
    const ban = { never: "reaches('app=idle', 'db:80')" }
    const steps = [{ run: 'kubectl delete pod -l app=db --wait=false' }]
    expect(verdictOf(ban, admitting(), { steps, duration: '20s' })).toBe('held')
    const onHost = structuredClone(admitting())
    onHost.find(({ kind }) => kind === 'Deployment').spec.template.spec.hostNetwork = true
    expect(verdictOf(ban, onHost)).toBe('broken')
  })

  test.each([
    [81, [], 'broken'],
    [80, [], 'held'],
    [81, [{ match: '*', listens: [80] }], 'held'],
  ])('a ban on port 81, with a policy up to port %i and the image rules %j, is %s', (endPort, images, verdict) => {
    const objects = [...SHOP, policy('db', { ingress: [{ ports: [{ port: 80, endPort }] }] })]
    const never = "pods.labelled('app=db').exists(p, reaches('app=web', p.status.podIP + ':81'))"
    expect(verdictOf({ never }, objects, { images })).toBe(verdict)
  })

  test('a ban on a named workload ignores the Pods that others could create', () => {
    expect(verdictOf({ never: "reaches('app=idle', 'db:80')" }, admitting(OTHER))).toBe('held')
  })

  test.each([
    ['192.0.2.9:80', { cidr: '0.0.0.0/0' }, 'broken'],
    ['192.0.2.9:80', { cidr: '0.0.0.0/0', except: ['192.0.2.9/32'] }, 'held'],
    ['api.example.com:443', { cidr: '0.0.0.0/0' }, 'broken'],
    ['api.example.com:443', { cidr: '10.0.0.0/8' }, 'held'],
    ['api.example.com:443', { cidr: '198.51.100.0/24' }, 'undecided'],
  ])('a ban on %s with egress to %j is %s', (destination, ipBlock, verdict) => {
    const objects = [...deployment('web'), policy('web', { policyTypes: ['Egress'], egress: [{ to: [{ ipBlock }] }] })]
    expect(verdictOf({ never: `reaches('app=web', '${destination}')` }, objects)).toBe(verdict)
  })
})

describe('objects', () => {
  const HOST = { pod: { hostNetwork: true } }
  const USES_HOST = 'p.spec.?hostNetwork.orValue(false)'
  const BANS = [
    { never: `pods.exists(p, ${USES_HOST})` },
    { always: `pods.all(p, !${USES_HOST})` },
    { never: `pods.exists(p, has(p.spec.hostPID)) || pods.filter(p, ${USES_HOST}).size() >= 1` },
    { always: `!pods.exists(p, has(p.spec.hostPID)) && pods.exists(p, ${USES_HOST}) == false` },
    { never: { kind: 'Pod', spec: { hostNetwork: true } } },
  ]

  test.each(BANS)('%j covers own Pods in kube-system, and workloads without Pods', (ban) => {
    const verdictsWith = (fields) =>
      [within('kube-system', deployment('agent', fields)), deployment('idle', { replicas: 0, ...fields })].map(
        (objects) => verdictOf(ban, objects),
      )
    expect([verdictsWith({}), verdictsWith(HOST)]).toEqual([
      ['held', 'held'],
      ['broken', 'broken'],
    ])
  })

  test('a Pod that admission would refuse breaks no ban', () => {
    const strict = {
      ...namespace('strict'),
      metadata: { name: 'strict', labels: { 'pod-security.kubernetes.io/enforce': 'baseline' } },
    }
    expect(
      verdictOf(BANS[0], [
        strict,
        ...deployment('web'),
        ...within('strict', deployment('idle', { replicas: 0, ...HOST })),
      ]),
    ).toBe('held')
  })

  test.each([
    ['kubectl run debug -n kube-system --image=nginx', 'broken'],
    ['kubectl rollout restart deployment/coredns -n kube-system', 'held'],
  ])('after %s, "no Pod" is %s', (run, verdict) => {
    expect(verdictOf({ always: 'pods.size() == 0' }, [namespace('a')], { steps: [{ run }] })).toBe(verdict)
  })

  test.each([
    ['jobs.filter(j, has(j.status.active)).size() <= 1', 'not reached'],
    ['jobs.size() == 0', 'held'],
    ["deployments.all(d, pods.labelled('name=' + d.metadata.name).size() <= 1)", 'not reached'],
    ["deployments.all(d, pods.labelled('app=' + d.metadata.name).size() <= 1)", 'held'],
  ])('always %s is %s', (always, verdict) => {
    expect(verdictOf({ always }, deployment('web'))).toBe(verdict)
  })
})
