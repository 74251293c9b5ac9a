/** Which addresses are taken for calls, which of them are reported, and that the suggested rules open the connection. */

import { describe, expect, test } from 'vitest'
import { listObjects } from '../../../etcd/store.ts'
import { base64OfText } from '../../../std/base64.ts'
import { parseYaml } from '../../../std/yaml.ts'
import { checkChange } from '../../changes/check-change.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { findingText } from '../../model/findings/finding.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { checkAndInstallApplication } from '../../plain-check/application.ts'
import { checkApplications } from '../../plain-check/applications.ts'
import { withGraphs } from '../../report/graph/graph.ts'
import { barePod, core, envOf, inventoryOf } from '../fixtures.ts'
import { expectedConnectionsOf } from './calls.ts'
import { connectsInSimulation } from './trace.ts'
import '../../../parts/index.ts'

const read = (objects) => readManifests(objects.map((one) => JSON.stringify(one)).join('\n---\n'), 'app.yaml').manifests

const object = (apiVersion, kind, key, rest) => {
  const [name, namespace] = key.split('.')
  return { apiVersion, kind, metadata: { name, namespace }, ...rest }
}

function workload(key, container = {}, pod = {}, spec = {}) {
  const labels = { app: key.split('.')[0] }
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: 'main', image: 'nginx:1.27', ...container }], ...pod },
  }
  const kind = 'serviceName' in spec ? 'StatefulSet' : 'Deployment'
  return object('apps/v1', kind, key, { spec: { selector: { matchLabels: labels }, template, ...spec } })
}

const service = (key, app, port, spec = {}) =>
  object('v1', 'Service', key, { spec: { selector: { app }, ports: [{ port, targetPort: 80 }], ...spec } })

const policy = (key, app, type, rules = []) =>
  object('networking.k8s.io/v1', 'NetworkPolicy', key, {
    spec: { podSelector: app ? { matchLabels: { app } } : {}, policyTypes: [type], [type.toLowerCase()]: rules },
  })

const env = (variables) => ({ env: Object.entries(variables).map(([name, value]) => ({ name, value })) })
const web = (variables, pod = {}) => workload('web', env(variables), pod)
const configMap = (data) => object('v1', 'ConfigMap', 'settings', { data })

function hostsOf(container, file = '') {
  const volumes = [{ name: 'v', configMap: { name: 'settings' } }]
  const mounting = workload('web', { volumeMounts: [{ name: 'v', mountPath: '/a' }], ...container }, { volumes })
  const inventory = indexManifests(read([mounting, configMap({ 'app.conf': file })]))
  return expectedConnectionsOf(inventory.workloads[0], [inventory])
    .map(({ host, port }) => (port ? `${host}:${port}` : host))
    .join(' ')
}

describe('addresses', () => {
  test.each([
    [{ A: 'postgresql+asyncpg://me:p%40ss@db/shop?a=b' }, 'db:5432'],
    [
      { A: 'jdbc:mysql://db:3307/shop', B: 'jdbc:sqlserver://ms;user=a', C: 'jdbc:oracle:thin:@ora:1521:xe' },
      'db:3307 ms:1433 ora:1521',
    ],
    [{ A: 'mongodb://me:pw@a:1,b/x', B: 'mongodb+srv://c/x', C: 'dns:///d:50051' }, 'a:1 b:27017 c d:50051'],
    [{ A: 'me:pw@tcp(db:3306)/shop', B: 'host=pg port=5433 user=me' }, 'db:3306 pg:5433'],
    [{ A: 'Server=tcp:ms,1433;Database=shop' }, 'ms:1433'],
    [{ KAFKA_BROKERS: 'a:9092, b:9092', VOTERS: '0@k-0.k:9093' }, 'a:9092 b:9092 k-0.k:9093'],
    [{ DB_HOST: 'db', DB_PORT: '5432', PGHOST: 'pg', REDIS_HOST: 'redis', PORT: '80' }, 'db:5432 pg redis'],
    [
      { IMAGE_API: 'http://echo/message', CONVERSION: 'a.shop.svc', SUFFIX: 'shop.svc.cluster.local' },
      'echo:80 a.shop.svc',
    ],
    [{ SHORT_HOSTS: 'a,b', ES_HOSTS: 'c,d', ES_PORT: '9200' }, 'c:9200 d:9200'],
    [{ TS_HOSTNAME: 'grafana', APP_SERVER: 'puma', DB_HOSTNAME: 'db', A_SERVER: 'a', A_PORT: '81' }, 'db a:81'],
    [{ ES_HOST: 'http://es', ES_PORT: '9200' }, 'es:9200'],
    [{ NAME: 'api', URL: 'http://$(NAME):81/v1', LATER: 'http://$(UNSET):80', P: 'http://b:$(UNSET)' }, 'api:81 b'],
    [{ JAVA_OPTS: '-Xmx1g -Ddb.host=db -Ddb.port=5432' }, 'db:5432'],
    [
      {
        HOST: 'web',
        LISTEN_ADDR: 'web:80',
        DNS_NAME: 'web.default.svc',
        NO_PROXY: 'a.default.svc:80',
        IMAGE: 'redis:700',
        A: 'redis:7',
        B: 's3://bucket',
      },
      '',
    ],
    [
      {
        TRACING_ENABLED: 'false',
        TRACING_HOST: 'jaeger',
        A: 'http://<host>:80',
        B: 'redis://me:12/3@db',
        DB_NAME: 'db',
      },
      '',
    ],
  ])('in %j', (variables, hosts) => expect(hostsOf(env(variables))).toBe(hosts))

  test('references cannot expand a variable without limit', () =>
    expect(hostsOf(env({ A: 'a'.repeat(2000), B: '$(A)'.repeat(300_000), C: 'http://c' }))).toBe('c:80'))

  test.each([
    [['--db-host', 'db', '--db-port=5432', '--upstream=http://api', '--listen-address', 'web:80'], 'db:5432 api:80'],
    [['sh', '-c', 'until nc -z -w 2 db 5432; do echo no host: x; done; pg_isready -h pg -p 5433'], 'db:5432 pg:5433'],
  ])('in the command %j', (command, hosts) => expect(hostsOf({ command })).toBe(hosts))

  test.each([
    ['upstream pool {\n server api:81;\n}\nproxy_pass http://pool;\n# proxy_pass http://old;', 'api:81'],
    [
      'db:\n  host: db\n  port: 5432\ncache:\n  host: cache\n  port: 6379\ntargets:\n- a:9100',
      'db:5432 cache:6379 a:9100',
    ],
    ['{"db":{"host":"db","port":5432}}', 'db:5432'],
    ['url = ${URL:http://fallback}\nallowed_origins:\n- http://a', ''],
  ])('in the file %j', (file, hosts) => expect(hostsOf({}, file)).toBe(hosts))
})

const application = (objects) => ({
  name: 'shop',
  type: 'manifests',
  path: '.',
  manifests: read(objects),
  findings: [],
  assumptions: [],
})

const OPTIONS = {
  environment: { config: DEFAULT_CONFIG, existing: [] },
  seed: 1,
  isStatic: true,
  lints: [{ all: false, 'unknown-service-address': true, 'blocked-connection': true }],
}

const reportOn = (objects) =>
  checkAndInstallApplication(application(objects), OPTIONS).result.findings.map(findingText).join('\n')

const namespace = (name, labels = {}) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } })

const SHOP = [
  workload('api'),
  service('shop-api', 'api', 8080),
  workload('db', {}, {}, { serviceName: 'db', replicas: 2 }),
  service('db', 'db', 5432, { clusterIP: 'None' }),
  namespace('data'),
  workload('cache.data'),
  service('cache.data', 'cache', 6379),
]

const alias = (externalName) => object('v1', 'Service', 'old', { spec: { type: 'ExternalName', externalName } })
const secret = (url) => object('v1', 'Secret', 'db', { data: { URL: base64OfText(url) } })
const FROM_SECRET = workload('web', { envFrom: [{ secretRef: { name: 'db' } }] })

describe('names and ports', () => {
  test.each([
    [[web({ A: 'http://api:8080' })], 'Did you mean "shop-api"?'],
    [[web({ A: 'http://shop-apj:8080' })], 'Did you mean "shop-api"?'],
    [[web({ A: 'http://backend:8080' })], 'Did you mean "shop-api"?'],
    [[web({ A: 'redis://cache' })], 'Did you mean "cache.data"?'],
    [[web({ A: 'redis://cache.dta' })], 'Did you mean "cache.data"?'],
    [[web({ A: 'redis://cache.data.cluster.local' })], 'Did you mean "cache.data.svc.cluster.local"?'],
    [[web({ A: 'http://shop-api' })], 'has no port 80 (the default of http), only 8080'],
    [[web({ DB_HOST: 'db-0' })], 'Did you mean "db-0.db"?'],
    [[web({ DB_HOST: 'db-2.db' })], 'which has 2'],
    [[web({ DB_HOST: 'db-1.db', DB_PORT: '5432' })], 'Use port 80.'],
    [[web({ A: 'http://shop-api:8080' }, { hostNetwork: true })], 'ClusterFirstWithHostNet'],
    [[web({ A: 'redis://old:1' }), alias('cache.data.svc.cluster.local')], 'data/cache has no port 1'],
    [[web({ A: 'redis://old' }), alias('cahce.data.svc.cluster.local')], 'externalName'],
  ])('reports case %#', (objects, text) => expect(reportOn([...SHOP, ...objects])).toContain(text))

  test.each([
    [[web({ A: 'http://shop-api:8080', B: 'redis://cache.data', C: 'db-1.db.default.svc.cluster.local.:80' })]],
    [
      [
        web({
          A: 'https://api.example.com',
          B: 'http://localhost:8080',
          C: 'https://kubernetes.default.svc',
          D: 'http://api.io',
        }),
      ],
    ],
    [[web({ A: 'amqp://rabbitmq', B: 'http://jaeger.tracing.svc:14268', C: 'http://shop-api.prod.svc:8080' })]],
    [[web({ A: 'http://api:8080' }, { hostAliases: [{ ip: '10.0.0.1', hostnames: ['api'] }] })]],
    [[web({ A: 'redis://cache' }, { dnsConfig: { searches: ['data.svc.cluster.local'] } })]],
    [[web({ A: 'redis://old' }), alias('redis.example.com')]],
    [[web({ A: 'postgres://postgres.db' })]],
    [[web({ A: 'redis://queue.old:1' }), alias('cache.data.svc.cluster.local')]],
    [[web({ A: 'http://api:8080' }), object('serving.knative.dev/v1', 'Service', 'api', {})]],
  ])('accepts case %#', (objects) => expect(reportOn([...SHOP, ...objects])).not.toMatch(/unknown-service-address/))

  test.each(['http://me:hunter2@shop-apj:8080', 'http://shop-api:4711'])('does not show %s from a Secret', (url) => {
    const report = reportOn([...SHOP, FROM_SECRET, secret(url)])
    expect(report).toContain('an address from a Secret')
    expect(report).not.toMatch(/hunter2|apj|4711/)
  })

  test.each([
    ['hidden-0', 'shop-apj', 'shop-api'],
    ['db-987654', 'dbx', 'db'],
  ])('does not copy the Pod name %s from a Secret into a suggestion', (pod, service, suggested) => {
    const report = reportOn([...SHOP, FROM_SECRET, secret(`http://${pod}.${service}.default.svc:8080`)])
    expect(report).toContain(`Did you mean "POD.${suggested}.default.svc.cluster.local"?`)
    expect(report).not.toContain(pod)
  })
})

test('a call is an edge of the graph', () => {
  const shop = application([...SHOP, web({ A: 'redis://cache.data' })])
  const { graph } = withGraphs({ applications: [shop] }, [shop], []).applications[0]
  expect(graph.edges.filter(({ relation }) => relation === 'calls')).toEqual([
    { from: 'Deployment default/web', to: 'Service data/cache', relation: 'calls' },
  ])
})

describe('NetworkPolicies', () => {
  const CALLER = web({ A: 'redis://cache.data' })
  const BASE = [...SHOP.slice(4), CALLER]
  const from = (peer, port = 80) => policy('in.data', 'cache', 'Ingress', [{ from: [peer], ports: [{ port }] }])

  function withFixes(objects, report) {
    const fixed = structuredClone(objects)
    for (const [, list, name, yaml] of report.matchAll(
      /(?:spec\.(\w+) of NetworkPolicy \w+\/(\S+):|the policy) `(.*?)`/g,
    )) {
      const { value } = parseYaml(yaml)
      if (list)
        fixed.find(({ kind, metadata }) => kind === 'NetworkPolicy' && metadata.name === name).spec[list].push(value)
      else fixed.push(value)
    }
    return fixed
  }

  function connects(objects) {
    const { deployed } = checkAndInstallApplication(application(objects), { ...OPTIONS, isStatic: false }).installation
    const pods = listObjects(deployed.world.server.store, 'pods', 'default')
    return connectsInSimulation(deployed.world, pods, { host: 'cache.data', port: 6379 }, [])
  }

  test.each([
    ['rules', [policy('out', 'web', 'Egress'), from({ namespaceSelector: {} }, 6379)]],
    ['policies', [policy('out', '', 'Egress'), policy('in.data', '', 'Ingress')]],
  ])('the suggested %s open egress, ingress and DNS in the simulated network', (_, policies) => {
    const objects = [...BASE, ...policies]
    const report = reportOn(objects)
    expect(report).toMatch(
      /default\/out allows no egress to it, and NetworkPolicy data\/in allows no ingress.*no egress to DNS/s,
    )
    expect(connects(objects)).toBe(false)
    expect(reportOn(withFixes(objects, report))).toBe('')
    expect(connects(withFixes(objects, report))).toBe(true)
  })

  test.each([
    [[from({ namespaceSelector: { matchLabels: { team: 'web' } } })]],
    [[from({ ipBlock: { cidr: '172.20.0.0/16' } })]],
    [[from({ podSelector: {} }), object('cilium.io/v2', 'CiliumNetworkPolicy', 'in.data', {})]],
  ])('what the manifests cannot decide is not reported, case %#', (objects) =>
    expect(reportOn([...BASE, ...objects])).not.toContain('blocked-connection'),
  )

  test('the policies of an application that sets up the namespace may allow a call', () => {
    const shop = { ...application([...BASE, policy('deny.data', '', 'Ingress')]), type: 'kustomize' }
    const setUp = { ...application([from({ namespaceSelector: {} })]), name: 'namespace', type: 'kustomize' }
    expect(checkApplications([shop], OPTIONS)[0].findings).toHaveLength(1)
    const platform = { ...setUp, manifests: read([workload('other.data'), policy('all.data', '', 'Ingress', [{}])]) }
    for (const other of [setUp, platform]) expect(checkApplications([shop, other], OPTIONS)[0].findings).toEqual([])
  })

  test('an address in a shared ConfigMap needs to work for only one workload', () => {
    const sharing = ['web', 'job'].map((name) => workload(name, { envFrom: [{ configMapRef: { name: 'settings' } }] }))
    const only = (app) => [
      ...SHOP,
      ...sharing,
      configMap({ A: 'redis://cache.data' }),
      from({ namespaceSelector: {}, podSelector: { matchLabels: { app } } }),
    ]
    expect(reportOn(only('web'))).toBe('')
    expect(reportOn(only('other'))).toContain('blocked-connection')
  })

  test.each([
    [[...BASE, from({ podSelector: {} })], 'Deployment data/cache', 'allows no ingress'],
    [[...BASE.slice(0, 2), service('cache.data', 'cache', 1), CALLER], 'Service data/cache', 'has no port 6379'],
  ])('a change that closes a call gets one warning, case %#', (after, to, text) => {
    const { result } = checkChange(application(BASE), application(after), { before: OPTIONS, after: OPTIONS })
    expect(result.findings).toMatchObject([{ rule: 'connection-closed', message: expect.stringContaining(text) }])
    expect(result.change.plan.connections[0]).toMatchObject({
      change: 'closed',
      to,
      usedBy: 'variable A of container "main"',
    })
  })
})

test('a wrong port is reported at the variable that holds it', () => {
  const objects = [...SHOP, web({ API_HOST: 'shop-api', API_PORT: '8081' })]
  const [{ message, place }] = checkAndInstallApplication(application(objects), OPTIONS).result.findings.filter(
    ({ isLint }) => isLint,
  )
  expect(message).toContain('variable API_PORT of container "main" sets the port of "shop-api:8081"')
  expect(place.column).toBeGreaterThan(JSON.stringify(objects.at(-1)).indexOf('API_PORT'))
})

describe.each([
  ['ingress', policy('wall', 'api', 'Ingress'), 'no ingress from this workload'],
  ['DNS', policy('wall', 'web', 'Egress', [{ to: [{ podSelector: {} }] }]), 'no egress to DNS'],
])('a policy that blocks %s', (_, wall, cause) => {
  const command = ['sh', '-c', 'until nc -z shop-api 8080; do sleep 2; done']
  const waiting = web({}, { initContainers: [{ name: 'wait', image: 'busybox:1.37', command }] })
  const shop = application([...SHOP.slice(0, 2), waiting, wall])

  test('is the cause of an init container that keeps waiting', () => {
    const { findings } = checkAndInstallApplication(shop, { ...OPTIONS, isStatic: false, timeout: 60_000 }).result
    expect(findings).toMatchObject([{ severity: 'error', rule: 'not-ready', fix: expect.stringContaining('Add') }])
    expect(findings[0].message).toContain(`NetworkPolicy default/wall allows ${cause}`)
    expect(findings[0].isInconclusive).toBeUndefined()
  })

  test('marks the edge of the graph', () => {
    const { graph } = withGraphs({ applications: [shop] }, [shop], []).applications[0]
    expect(graph.edges.filter(({ isBlocked }) => isBlocked)).toMatchObject([{ to: 'Service default/shop-api' }])
  })
})

function callsOf(container, file = '') {
  const inventory = inventoryOf(
    barePod('web', {
      container: { volumeMounts: [{ name: 'conf' }], envFrom: [{ secretRef: { name: 'login' } }], ...container },
      pod: { volumes: [{ name: 'conf', configMap: { name: 'conf' } }] },
    }),
    core('ConfigMap', 'conf', { data: { file } }),
    core('Secret', 'login', { stringData: { NAME: 'db', DB_PORT: '5432' } }),
  )
  return expectedConnectionsOf(inventory.workloads[0], [inventory])
}

test.each([
  [{ A: 'http://$(NAME)' }, true],
  [{ A: 'http://db:$(DB_PORT)' }, true],
  [{ DB_HOST: 'db' }, true],
  [{ A: 'http://me:$(NAME)@api' }, false],
  [{ API_HOST: 'api' }, false],
])('the host or port of %j comes from a Secret: %s', (variables, isSecret) => {
  expect(callsOf(envOf(variables))).toMatchObject([{ isSecret }])
})

test('the first address with a port stands for its repetitions', () => {
  expect(callsOf(envOf({ A_HOST: 'api', B: 'http://api', C: 'http://api' }))).toMatchObject([
    { configValue: { key: 'B' } },
  ])
})

test('in a file, an unqualified host is a guess, and an upstream is a host only with a port', () => {
  const calls = callsOf({}, 'upstream api {}\nurl=http://api\nurl=http://api:81\nurl=http://db.shop.svc')
  expect(calls.map(({ host, line, isGuess }) => [host, line, isGuess])).toEqual([
    ['api', 3, true],
    ['db.shop.svc', 4, undefined],
  ])
})
