/** An answer of `answers`, `reaches` or `can` counts only if it is independent and has the claimed reason, and a ban states its scope. */
import '../../parts/index.ts'
import { describe, expect, test } from 'vitest'
import { compileCondition } from '../../conditions/expression.ts'
import { untriedWaysOf } from '../../conditions/scope.ts'
import { deployedCheckOf, manifest, runBriefly, workload } from './exhaustive-fixtures.ts'
import { object, snapshotWith } from './fixtures.ts'

const verdictsOf = (expectations, objects, spec = {}) =>
  runBriefly({ expect: expectations, ...spec }, objects).expectations.map(({ verdict }) => verdict)
const web = (container = {}, pod = {}) => workload('web', { replicas: 1, container, pod })
const CLIENT = workload('client', { replicas: 1 })
const policy = (spec) =>
  manifest('networking.k8s.io/v1', 'NetworkPolicy', 'web', {
    spec: { podSelector: { matchLabels: { app: 'web' } }, ...spec },
  })
const ingress = (path) =>
  manifest('networking.k8s.io/v1', 'Ingress', 'web', {
    spec: {
      rules: [
        {
          host: 'shop.example.com',
          http: { paths: [{ path, pathType: 'Prefix', backend: { service: { name: 'web', port: { number: 80 } } } }] },
        },
      ],
    },
  })

describe('a Service forwards to port 80', () => {
  const ports = [{ containerPort: 8080 }]
  const CLAIMS = [
    "answers('web:80')",
    "answers('http://web/')",
    "answers('http://shop.example.com/')",
    "reaches('app=client', 'web:80')",
    "failedRequests('shop') == 0",
  ].map((always) => ({ always }))
  const traffic = [{ name: 'shop', url: 'http://shop.example.com/', rate: '10/s' }]

  test.each([
    [{ ports }, [], 'undecided'],
    [{ ports, env: [{ name: 'API', value: 'http://client:80' }] }, [], 'undecided'],
    [{ ports: [], readinessProbe: { tcpSocket: { port: 8080 } } }, [], 'undecided'],
    [{ ports }, [{ match: '*', listens: [80] }], 'held'],
    [{ ports: [...ports, { containerPort: 80 }] }, [], 'held'],
    [{ ports: [] }, [], 'held'],
    [{ ports: [{ name: 'metrics', containerPort: 9090 }] }, [], 'held'],
    [{ ports, args: ['--listen=0.0.0.0:80'] }, [], 'held'],
    [{ ports, envFrom: [{ configMapRef: { name: 'settings' } }] }, [], 'held'],
    [{ ports, image: 'nginx:1.28' }, [], 'held'],
  ])('of the container %j with the rules %j: %s', (container, images, verdict) => {
    const objects = [
      ...web(container),
      ...CLIENT,
      ingress('/'),
      manifest('v1', 'ConfigMap', 'settings', { data: { PORT: '80' } }),
    ]
    expect(verdictsOf(CLAIMS, objects, { images, traffic, duration: '10s' })).toEqual(CLAIMS.map(() => verdict))
  })

  test('the doubt excuses no violation, and concerns no other route', () => {
    const expectations = [CLAIMS[0], { never: "reaches('app=client', 'web:80')" }, { always: "answers('client:80')" }]
    const steps = [{ run: 'kubectl scale deployment web --replicas=0' }]
    expect(verdictsOf(expectations, [...web({ ports }), ...CLIENT], { steps })).toEqual(['broken', 'broken', 'held'])
  })
})

describe('the reason of a ban', () => {
  const answering = (status) => ({ images: [{ match: '*', paths: { '/admin': { status } } }] })
  const ADMIN = [{ never: "reaches('app=client', 'http://web/admin')" }]

  test.each([403, 404, 500])('status %i is no isolation', (status) => {
    expect(verdictsOf(ADMIN, [...web(), ...CLIENT], answering(status))).toEqual(['broken'])
    expect(verdictsOf(ADMIN, [...web(), ...CLIENT, policy({})], answering(status))).toEqual(['held'])
  })

  test.each([
    ['/admin', 'held'],
    ['/other', 'broken'],
  ])('with a guard of %s in nginx, it is %s', (path, verdict) => {
    const data = { 'default.conf': `server { listen 80; location ${path} { return 403; } }` }
    const server = web(
      { image: 'nginx:1.28', volumeMounts: [{ name: 'a', mountPath: '/etc/nginx/conf.d' }] },
      { volumes: [{ name: 'a', configMap: { name: 'a' } }] },
    )
    expect(verdictsOf(ADMIN, [...server, ...CLIENT, manifest('v1', 'ConfigMap', 'a', { data })])).toEqual([verdict])
  })

  test('a server that does not listen is no isolation', () => {
    const ban = [{ never: "reaches('app=client', 'web:80')" }]
    const spec = { images: [{ match: '*', listens: [81] }] }
    expect(verdictsOf(ban, [...web(), ...CLIENT], spec)).toEqual(['undecided'])
    expect(verdictsOf(ban, [...web(), ...CLIENT, policy({})], spec)).toEqual(['held'])
  })

  test.each([
    ['/shop', 'held'],
    ['/', 'undecided'],
  ])('with an Ingress for %s and a failing backend, it is %s', (path, verdict) => {
    expect(
      verdictsOf([{ never: "answers('http://shop.example.com/admin')" }], [...web(), ingress(path)], answering(500)),
    ).toEqual([verdict])
  })

  test.each([
    'kubectl scale deployment web --replicas=0',
    'kubectl exec deployment/web -- rm /usr/share/nginx/html/index.html',
  ])('an outage can still be expected after %s', (run) => {
    const outages = ["!answers('http://shop.example.com/')", "!reaches('app=client', 'web:80')"].map((eventually) => ({
      eventually,
    }))
    const server = web({ image: 'nginx:1.28', readinessProbe: { httpGet: { port: 80 } } })
    expect(verdictsOf(outages, [...server, ...CLIENT, ingress('/')], { steps: [{ run }] })).toEqual(['held', 'held'])
  })
})

const granting = (verb, resource, resourceNames = []) =>
  snapshotWith(
    object('Role', 'a', { rules: [{ apiGroups: ['*'], verbs: [verb], resources: [resource], resourceNames }] }),
    object('RoleBinding', 'a', { roleRef: { kind: 'Role', name: 'a' }, subjects: [{ kind: 'User', name: 'ci' }] }),
  )

test.each([
  ['db-pasword', false],
  ['db-passwrod', false],
  ['db-password2', true],
  ['tenant-b', true],
  ['other', true],
])('the name %s in can() is plausible: %s', (name, isPlausible) => {
  const { references } = compileCondition(`can('user:ci', 'get', 'secrets', {'name': '${name}'})`)
  expect(references.every(({ matches }) => matches(granting('get', 'secrets', ['db-password', 'tenant-a'])))).toBe(
    isPlausible,
  )
})

describe('the scope of a ban', () => {
  const waysOf = (text, snapshot, expected = false) =>
    untriedWaysOf(compileCondition(text, 'bool', { expected }), snapshot)

  test.each([
    ["'get', 'secrets'", 'list', 'secrets'],
    ["'get', 'secrets'", 'create', 'pods'],
    ["'*', 'secrets'", 'create', 'pods/exec'],
    ["'patch', 'deployments'", 'update', 'deployments/scale'],
    ["'delete', 'pods'", 'create', 'pods/eviction'],
    ["'delete', 'pods'", 'deletecollection', 'pods'],
    ["'delete', 'services'", 'escalate', 'roles'],
  ])('of %s leaves out %s %s', (request, verb, resource) => {
    const call = `can('user:ci', ${request})`
    const snapshot = granting(verb, resource)
    const ways = waysOf(call, snapshot)
    expect(ways).toEqual([expect.stringContaining(`can also ${verb} ${resource.split('/')[0]}`)])
    for (const text of [`!${call}`, `${call} == false`, `[1].filter(n, ${call}).size() == 0`])
      expect(waysOf(text, snapshot, true)).toEqual(ways)
    expect(waysOf(call, snapshot, true)).toEqual([])
    expect(waysOf(call, granting('get', 'pods'))).toEqual([])
  })

  const PUBLIC = [{ ipBlock: { cidr: '0.0.0.0/0', except: ['10.0.0.0/8'] } }]

  test.each([
    ["'app!=web', 'web:80'", {}, []],
    ["'app!=web', 'web:80'", { ingress: [{ from: PUBLIC }] }, ['outside addresses']],
    ["'app=client', 'web:80'", { ingress: [{ from: PUBLIC }] }, []],
    ["'app=client', 'web:80'", { ingress: [{ ports: [{ port: 9090 }] }] }, ['port 9090']],
    ["'app=web', '192.0.2.1:443'", { egress: [{ ports: [{ port: 53 }] }] }, [':53/TCP']],
  ])('of reaches(%s) with the policy %j leaves out %j', (args, spec, ways) => {
    const objects = [...web({ ports: [{ containerPort: 80 }, { containerPort: 9090 }] }), ...CLIENT, policy(spec)]
    const { initial } = deployedCheckOf({ cluster: 'one-node' }, objects)
    expect(waysOf(`reaches(${args})`, initial)).toEqual(ways.map((text) => expect.stringContaining(text)))
  })
})
