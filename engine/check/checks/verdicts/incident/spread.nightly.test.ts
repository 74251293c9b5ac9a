import { expect, test } from 'vitest'
import { runCheckWithAdviceLaws } from '../../../../../tests/helpers/check-with-advice-laws.ts'
import {
  alwaysYaml,
  autoscalerYaml,
  HALF_A_CORE,
  SHOP_INGRESS,
  serverYaml,
  shopTraffic,
  snapshotText,
} from '../../traffic/fixtures.ts'
import '../../../../parts/index.ts'

const webImage = (fields: string) => `[{match: acme/web, ${fields}}]`
const DEFAULTS = {
  images: webImage('request: {cpu: 5ms}'),
  traffic: shopTraffic('100/s'),
  expect: alwaysYaml("errorRate('shop', '10s') < 0.01"),
}
const WEB = serverYaml('web', { container: HALF_A_CORE })
const CPU_AUTOSCALER = autoscalerYaml(
  '{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}',
)
const SURGE = '[{traffic: shop, rate: 900/s}]'
const ROLLOUT = '{run: kubectl rollout restart deploy/web}'

const reportOf = (fields: Record<string, string>, manifests = WEB) =>
  runCheckWithAdviceLaws({ ...DEFAULTS, ...fields }, manifests).text

/** Also compares the whole finding with testdata/NAME.txt. */
async function pinnedReportOf(name: string, fields: Record<string, string>, manifests = WEB) {
  const report = reportOf(fields, manifests)
  await expect(snapshotText(report)).toMatchFileSnapshot(`testdata/${name}.txt`)
  return report
}

test('a quota rejects new Pods, and the controller backs off', async () => {
  const steps =
    '[{run: kubectl create quota none --hard=pods=0}, {run: kubectl delete pod -l app=web}, {after: 1m, run: kubectl delete quota none}]'
  expect(await pinnedReportOf('quota', { steps })).toMatch(
    /rejected new Pods of Deployment default\/web \(exceeded quota: none.*back-off.*next Pod at.*raise the quota/s,
  )
})

test('an unreachable webhook rejects new Pods', async () => {
  const webhook = `---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: policy}
webhooks:
- name: policy.example.com
  sideEffects: None
  admissionReviewVersions: [v1]
  clientConfig: {service: {name: policy, namespace: default}}
  rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
`
  const steps = '[{run: kubectl scale deploy/policy --replicas=0}, {after: 1m, run: kubectl delete pod -l app=web}]'
  expect(await pinnedReportOf('webhook', { steps }, WEB + serverYaml('policy', { port: 443 }) + webhook)).toMatch(
    /because webhook "policy.example.com" was unreachable.*Exempt the webhook's own Pods/s,
  )
})

test('preemption names the workload that took the room', async () => {
  const container = 'resources: {requests: {cpu: 3}}'
  const batch = serverYaml('batch', { replicas: 0, container, pod: 'priorityClassName: system-cluster-critical' })
  const fields = { nodes: '[{count: 2, cpu: 4}]', steps: '[{run: kubectl scale deploy/batch --replicas=2}]' }
  expect(await pinnedReportOf('preemption', fields, serverYaml('web', { container }) + batch)).toMatch(
    /preempted by higher-priority Pods of Deployment default\/batch.*a priority at least as high/s,
  )
})

test('a rollout, the loss of the only node and the evictions are separate stages', async () => {
  const steps = `[${ROLLOUT}, {after: 1m, fault: NodeCrash, target: node-1, duration: 8m}]`
  expect(
    await pinnedReportOf(
      'node-loss',
      { nodes: '[{count: 3}]', steps },
      serverYaml('web', {
        pod: 'nodeSelector: {kubernetes.io/hostname: node-1}',
        container: 'lifecycle: {preStop: {sleep: {seconds: 5}}}',
      }),
    ),
  ).toMatch(
    /the `nodeSelector` allows no other node.*2 Pods .* in a rollout.*on node-1, which became NotReady. It had no Pod elsewhere.*2 Pods .* NoExecute taint/s,
  )
})

test.each([
  [
    'is at its maximum',
    {},
    WEB + CPU_AUTOSCALER.replace('maxReplicas: 10', 'maxReplicas: 3'),
    /maximum of 3 replicas.*Fix: .*maxReplicas/s,
  ],
  [
    'adds Pods that do not fit',
    { nodes: '[{count: 1, cpu: 2}]' },
    WEB + CPU_AUTOSCALER,
    /not be scheduled: .*Insufficient cpu.*lower the requests, add nodes/s,
  ],
  [
    'watches the wrong metric',
    { images: webImage('request: {cpu: 1ms, latency: 100ms}, concurrency: 8') },
    WEB + CPU_AUTOSCALER,
    /did not scale .* at most 1\d%, with a target of 60%.*a metric that rises/s,
  ],
  [
    'loses its metric',
    {
      steps: `[{run: "kubectl patch hpa web --type=json -p '[{op: replace, path: /spec/metrics/0/resource/name, value: memory}]'"}, {traffic: shop, rate: 900/s}]`,
    },
    WEB + CPU_AUTOSCALER,
    /could not scale .*FailedGetResourceMetric.*Set a `memory` request/s,
  ],
])('an autoscaler that %s', async (title, fields, manifests, expected) => {
  expect(
    await pinnedReportOf(`autoscaler-${title.replaceAll(' ', '-')}`, { steps: SURGE, ...fields }, manifests),
  ).toMatch(expected)
})

test('new Pods are still warming up', async () => {
  const images = webImage('request: {cpu: 5ms}, warmup: {duration: 4m, factor: 5}')
  const web = serverYaml('web', { container: `${HALF_A_CORE}, lifecycle: {preStop: {sleep: {seconds: 5}}}` })
  expect(await pinnedReportOf('warm-up', { images, steps: `[${ROLLOUT}]` }, web)).toMatch(
    /still warming up.*had not finished warming up.*Fix: .*run 6 replicas/s,
  )
})

test('a slow load balancer needs a longer preStop sleep', () => {
  const traffic = shopTraffic('100/s', 'endpointDelay: 15s', 'http://shop.example/')
  expect(reportOf({ traffic, steps: `[${ROLLOUT}]` }, WEB + SHOP_INGRESS)).toContain(
    'Fix: Deployment default/web: give container "main" a preStop sleep of 20s',
  )
})

test('connection pools exceed the limit of a database', () => {
  const images =
    "[{match: acme/web, paths: {/: {calls: [{url: 'db:80', keepAlive: {connections: 10}}]}}}, {match: acme/db, maxConnections: 20}]"
  const steps = '[{run: kubectl scale deploy/web --replicas=4}]'
  expect(reportOf({ images, steps }, WEB + serverYaml('db', { replicas: 1 }))).toContain(
    'within the `maxConnections` of Deployment `db`',
  )
})

const SLOW_START = webImage('request: {cpu: 5ms}, startup: 20s')
const PROBE = 'readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2}'
const SINGLETON = serverYaml('web', { replicas: 1, container: PROBE })

test.each([
  ['{run: kubectl delete pod -l app=web}', /1 Pod .* was terminated by kubectl/],
  ['{fault: ContainerCrash, target: app=web}', /spread:\s+\S+ +A container crashed in 1 Pod of/],
  ['{run: kubectl scale deploy/web --replicas=0}', /to 0 replicas by kubectl(?!.*terminated by).*Do not scale/s],
  ['{run: kubectl drain -l kubernetes.io/os --ignore-daemonsets --pod-selector=app=web}', /was evicted by kubectl/],
])('the loss of a Pod after %s is explained', (step, expected) => {
  expect(reportOf({ images: SLOW_START, steps: `[${step}]` }, SINGLETON)).toMatch(expected)
})

test.each([
  ['Deployment', 'strategy: {type: Recreate}'],
  ['StatefulSet', 'serviceName: web'],
  ['DaemonSet', ''],
])('a rollout of a %s is named', (kind, field) => {
  const fields = { nodes: '[{count: 1}]', images: SLOW_START, steps: `[{run: kubectl rollout restart ${kind}/web}]` }
  expect(reportOf(fields, SINGLETON.replace('Deployment', kind).replace('replicas: 1', field))).toContain(
    `1 Pod of ${kind} default/web was terminated in a rollout`,
  )
})

test('a command overrides the autoscaler between two scale-ups', async () => {
  const steps = '[{traffic: shop, rate: 300/s, over: 5m}, {after: 7m, run: kubectl scale deploy/web --replicas=1}]'
  expect(
    await pinnedReportOf('scale-down', { steps, traffic: shopTraffic('100/s', 'timeout: 1s') }, WEB + CPU_AUTOSCALER),
  ).toMatch(/was scaled from 2 .*to 1 replica by kubectl.*was scaled from 1 .*Do not scale/s)
})

test('the node autoscaler evicts the only replica', async () => {
  const fields = { nodes: '[{count: 4, cpu: 4, autoscale: {min: 1, max: 5}}]', images: SLOW_START, steps: '[]' }
  const other = serverYaml('other', { replicas: 1, container: 'resources: {requests: {cpu: 3}}' })
  expect(await pinnedReportOf('node-autoscaler', fields, SINGLETON + other)).toMatch(
    /evicted by cluster-autoscaler.*Fix: .*run 2 replicas/s,
  )
})

test('a failing DNS names what happened to CoreDNS', async () => {
  const steps = '[{run: kubectl -n kube-system scale deploy/coredns --replicas=0}]'
  expect(
    await pinnedReportOf('dns', { images: webImage("paths: {/: {calls: ['db:80']}}"), steps }, WEB + serverYaml('db')),
  ).toMatch(/kube-system\/coredns was scaled down.*No DNS server answered/s)
})

test('a CPU limit throttles requests below the capacity', async () => {
  const fields = {
    images: webImage('request: {cpu: 200ms}'),
    traffic: shopTraffic('2/s'),
    steps: '[]',
    expect: alwaysYaml("latency('shop', 0.99, '1m') < duration('250ms')"),
  }
  expect(await pinnedReportOf('throttling', fields)).toMatch(/the CPU limit throttled.*Fix: .*resources.limits.cpu/s)
})

test.each([true, false])('a timeout is advised only for an optional call (%s)', (optional) => {
  const images = webImage(`paths: {/: {calls: [{url: 'db:80', optional: ${optional}}]}}`)
  const text = reportOf(
    { images, steps: '[{fault: ContainerHang, target: app=db, duration: 2m}]' },
    WEB + serverYaml('db', { replicas: 1 }),
  )
  expect(text).toContain('default/db hung')
  expect(text.includes('Give the optional calls')).toBe(optional)
})

test.each([
  ['request: {latency: 500ms, memory: 1Mi}', 'more memory', 'raise resources.limits.memory'],
  ['request: {latency: 100ms}, concurrency: 20, queue: 100000', 'waits for the same workers', 'run 6 replicas'],
])('a surge takes away the Pod of a server with %s', async (fields, name, fix) => {
  const web = serverYaml('web', { replicas: 1, container: `${PROBE}, resources: {limits: {memory: 200Mi}}` })
  expect(
    await pinnedReportOf(`surge-${name.replaceAll(' ', '-')}`, { images: webImage(fields), steps: SURGE }, web),
  ).toContain(fix)
})

const verdictsOf = (fields: Record<string, string>, manifests: string) =>
  runCheckWithAdviceLaws({ ...DEFAULTS, ...fields }, manifests).verdicts

test('busy workers name the dependency, and more replicas of it help', async () => {
  const images =
    "[{match: acme/web, concurrency: 32, paths: {/: {calls: ['http://db/']}}}, {match: acme/db, request: {cpu: 4ms}}]"
  const fields = { images, steps: '[{traffic: shop, rate: 250/s}]' }
  const manifests = (replicas: number) => WEB + serverYaml('db', { replicas, container: HALF_A_CORE })
  expect(await pinnedReportOf('busy-dependency', fields, manifests(1))).toMatch(
    /waited for calls, because Deployment default\/db was short of CPU.*Fix: Deployment default\/db: raise resources.limits.cpu/s,
  )
  expect(verdictsOf(fields, manifests(4))).toEqual(['held'])
})

test('a busy node starves a probe, and a CPU request helps', async () => {
  const fields = {
    nodes: '[{cpu: 2}]',
    images: '[{match: acme/web, request: {cpu: 40ms}}, {match: acme/batch, cpu: 4}]',
    traffic: shopTraffic('6/m'),
    steps: '[{run: kubectl scale deploy/batch --replicas=1}]',
  }
  const manifests = (cpu: string) =>
    serverYaml('web', { replicas: 1, container: `${PROBE}, resources: {requests: {cpu: ${cpu}}}` }) +
    serverYaml('batch', { replicas: 0, container: 'resources: {requests: {cpu: 1500m}}' })
  expect(await pinnedReportOf('busy-node', fields, manifests('20m'))).toMatch(
    /Other Pods kept node-1 busy.*Fix: .*raise resources.requests.cpu/s,
  )
  expect(verdictsOf(fields, manifests('250m'))).toEqual(['held'])
})

test('a server that uses up its node does not blame other Pods', () => {
  const text = reportOf({ nodes: '[{cpu: 2}]', steps: SURGE }, serverYaml('web', { replicas: 3 }))
  expect(text).toContain('was short of CPU')
  expect(text).not.toContain('Other Pods')
})

test('terminating Pods receive requests, and a preStop sleep helps', async () => {
  const fields = {
    images: webImage('onSigterm: drain'),
    traffic: shopTraffic('100/s', '', 'http://shop.example/'),
    steps: `[${ROLLOUT}]`,
  }
  const manifests = (hook: string) => serverYaml('web', { container: `${PROBE}, ${hook}` }) + SHOP_INGRESS
  const hook = 'lifecycle: {preStop: {sleep: {seconds: 5}}}'
  expect(await pinnedReportOf('pre-stop', fields, manifests(''))).toContain('lifecycle.preStop.sleep.seconds: 5')
  expect(verdictsOf(fields, manifests(hook))).toEqual(['held'])
})

test('a registry outage is named although no request fails, and a mirror helps', async () => {
  const fields = {
    images: "[{match: '*/web:*'}]",
    steps:
      '[{fault: RegistryOutage, target: old.example, duration: 10m}, {run: kubectl scale deploy/web --replicas=3, name: up}]',
    expect: `[{eventually: "pods.labelled('app=web').ready().size() == 3", after: up, within: 2m}]`,
  }
  // A RegistryOutage needs a registry that some workload uses.
  const manifests = (registry: string) =>
    serverYaml('web', { image: `${registry}/web:latest`, container: PROBE }) +
    serverYaml('other', { image: 'old.example/web:1' })
  expect(await pinnedReportOf('registry-outage', fields, manifests('old.example'))).toMatch(
    /registry old.example was down.*another registry/s,
  )
  expect(verdictsOf(fields, manifests('mirror.example'))).toEqual(['held'])
})

test('an OOM kill names the container', () => {
  const images =
    '[{match: acme/web}, {match: acme/proxy, meshProxy: true}, {match: acme/big, meshProxy: true, memory: 200Mi}]'
  const steps = '[{run: kubectl set image pod -l app=web proxy=acme/big:1}]'
  const sidecar = "{name: proxy, image: 'acme/proxy:1', resources: {limits: {memory: 128Mi}}}"
  expect(reportOf({ images, steps }, serverYaml('web', { sidecar }))).toMatch(
    /Container "proxy" ran out of memory.*resources.limits.memory of container "proxy"/s,
  )
})

test('the report says how many causes and stages it leaves out', () => {
  const reportWith = (length: number) => {
    const names = Array.from({ length }, (_, index) => `app${index}`)
    const traffic = names.map((name) => `{name: ${name}, url: 'http://${name}/', rate: 10/s}`)
    const fields = {
      traffic: `[${traffic.join(', ')}]`,
      steps: '[{after: 10s, run: kubectl scale deploy --all --replicas=0}]',
      expect: alwaysYaml("errorRate('app0', '10s') < 0.01"),
    }
    return runCheckWithAdviceLaws(fields, names.map((name) => serverYaml(name, { replicas: 1 })).join('')).text
  }
  expect(reportWith(10)).toMatch(/Not shown: \d+ smaller causes and 2 other stages\./)
  expect(reportWith(1)).not.toContain('Not shown')
})

test.each(['web', 'db'])('the causes are those of the source that the expectation measures (%s)', (source) => {
  const fields = {
    traffic: "[{name: web, url: 'http://web/', rate: 10/s}, {name: db, url: 'http://db/', rate: 100/s}]",
    steps: '[{run: kubectl rollout restart deploy/web deploy/db}]',
    expect: alwaysYaml(`failedRequests('${source}') == 0`),
  }
  const manifests = serverYaml('web', { container: PROBE }) + serverYaml('db', { container: PROBE })
  const { findings } = runCheckWithAdviceLaws(fields, manifests)
  const { causes, stages } = findings.find(({ rule }) => rule === 'check-broken').cause.spread
  expect(causes).toMatchObject([{ cause: { type: 'early-shutdown' }, object: { name: source } }])
  expect(new Set(stages.flatMap(({ workload }) => workload ?? [])).size).toBe(2)
})

test.each([
  [3, /Service default\/web has internalTrafficPolicy: Local, and had no ready endpoint on the client's node/],
  [1, /Service default\/web had no ready endpoint, so/],
])('internalTrafficPolicy is named only if other nodes have an endpoint (%d nodes)', (count, expected) => {
  const agents = SINGLETON.replace('Deployment', 'DaemonSet')
    .replace('replicas: 1', '')
    .replace('spec: {selector: {app: web},', 'spec: {internalTrafficPolicy: Local, selector: {app: web},')
  const fields = {
    nodes: `[{count: ${count}}]`,
    images: SLOW_START,
    traffic: shopTraffic('100/s', 'from: app=client, timeout: 2s'),
    steps: '[{run: kubectl rollout restart daemonset/web}]',
  }
  const report = reportOf(fields, agents + serverYaml('client', { replicas: 1 }))
  expect(report).toMatch(expected)
  expect(report.includes('internalTrafficPolicy')).toBe(count > 1)
})
