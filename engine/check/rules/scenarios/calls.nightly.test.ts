/** Scenarios whose image rules say what a request calls. */
import { expect, test } from 'vitest'
import { readConfig } from '../../config/read.ts'
import { deployment, deployObjects, selecting, service, statefulSet } from '../../deploy/fixtures.ts'
import { runScenarios } from './run.ts'
import '../../../parts/index.ts'

const shapeOf = (name, { replicas = 2, sidecars = [], initContainers = [], container = {} } = {}) => {
  const lifecycle = { preStop: { sleep: { seconds: 5 } } }
  const main = { name, image: `example.com/${name}:1`, ports: [{ containerPort: 80 }], lifecycle, ...container }
  const spread = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway' }
  const topologySpreadConstraints = [{ ...spread, labelSelector: selecting(name) }]
  return { replicas, pod: { containers: [main, ...sidecars], initContainers, topologySpreadConstraints } }
}

const app = (name, shape?, workload = deployment) => [workload(name, shapeOf(name, shape)), service(name)]

function outcomeOfWeb(scenario, objects, rules) {
  const images = Object.entries(rules).map(([name, rule]) => ({ match: `example.com/${name}:*`, ...rule }))
  const { config } = readConfig({ apiVersion: 'kubefold/v1', kind: 'Config', images })
  const deployed = deployObjects(objects, { environment: { config, existing: [] }, hasSpareCapacity: true })
  const { results, findings, assumptions } = runScenarios(deployed, [scenario])
  return {
    ...results[0].workloads.find(({ workload }) => workload === 'Deployment default/web'),
    findings,
    causes: findings.map(({ object, cause }) => `${object.split('/')[1]} ${cause.type}`),
    assumed: assumptions.map(({ subject }) => subject),
  }
}

const calling = (call, path = '/orders') => ({ web: { paths: { [path]: { calls: [call] } } } })

const PROXY = { name: 'proxy', image: 'example.com/proxy:1', ports: [{ containerPort: 5432 }] }
const SIDECARS = [
  ['a sidecar that is called', calling('localhost:5432')],
  ['a mesh proxy', { proxy: { meshProxy: true } }],
]

test.each(SIDECARS)('%s takes requests with it, unless it is a native sidecar', (_title, rules) => {
  const regular = outcomeOfWeb('rollout', app('web', { sidecars: [PROXY] }), rules)
  expect(regular).toMatchObject({ staysAvailable: false, finishes: true, causes: ['web sidecar-exits-first'] })
  const native = app('web', { initContainers: [{ ...PROXY, restartPolicy: 'Always' }] })
  expect(outcomeOfWeb('rollout', native, rules)).toMatchObject({ staysAvailable: true, causes: [], assumed: [] })
})

test.each(SIDECARS)('%s and starts slowly needs a probe', (_title, rules) => {
  const slow = { ...rules, proxy: { ...rules.proxy, startup: '8s' } }
  const causesWith = (probes) =>
    outcomeOfWeb('rollout', app('web', { initContainers: [{ ...PROXY, restartPolicy: 'Always', ...probes }] }), slow)
      .causes
  expect(causesWith({})).toEqual(['web sidecar-starts-late'])
  expect(causesWith({ startupProbe: { tcpSocket: { port: 5432 } } })).toEqual([])
})

const DATABASE_URL = { name: 'DATABASE_URL', value: 'postgres://localhost:5432/app' }
const WAITING_PROXY = { ...PROXY, lifecycle: { preStop: { sleep: { seconds: 5 } } } }

test.each([
  ['a declared port', DATABASE_URL, PROXY, {}, true],
  [
    'a port in an argument',
    { name: 'DB_ADDR', value: '127.0.0.1:5432' },
    { ...PROXY, ports: [], args: ['--port=5432'] },
    {},
    true,
  ],
  ['a sidecar that waits', DATABASE_URL, WAITING_PROXY, {}, false],
  ['another port', { ...DATABASE_URL, value: 'postgres://localhost:5433/app' }, PROXY, {}, false],
  ['another host', { ...DATABASE_URL, value: 'postgres://db.example.com:5432/app' }, PROXY, {}, false],
  ['an optional agent', { name: 'STATSD_ADDR', value: 'localhost:5432' }, PROXY, {}, false],
  ['paths that do not call it', DATABASE_URL, PROXY, { web: { paths: { '/': {} } } }, false],
])('an address in the settings of a container, with %s', (_title, variable, sidecar, rules, isReported) => {
  const objects = app('web', { sidecars: [sidecar], container: { env: [variable] } })
  const warning = { severity: 'warning', cause: { type: 'sidecar-exits-first', sidecar: 'proxy', mayFail: true } }
  expect(outcomeOfWeb('rollout', objects, rules).findings).toMatchObject(isReported ? [warning] : [])
})

const SINGLE_DATABASE = app('db', { replicas: 1 }, statefulSet)

test.each(['rollout', 'drain', 'node-loss'])(
  'in %s, a caller fails with its dependency, which gets the finding',
  (name) => {
    expect(outcomeOfWeb(name, [...app('web'), ...SINGLE_DATABASE], calling('db:80'))).toMatchObject({
      staysAvailable: false,
      finishes: true,
      cause: expect.stringMatching(/^requests for \/orders fail without \w+ default\/db$/),
      causes: ['db single-replica'],
    })
  },
)

test.each(['rollout', 'drain', 'node-loss'])('in %s, a caller of a redundant dependency stays available', (name) => {
  const outcome = outcomeOfWeb(name, [...app('web'), ...app('db')], calling('db:80'))
  expect(outcome).toMatchObject({ staysAvailable: true, finishes: true, causes: [], assumed: [] })
})

test('an optional call causes no outage', () => {
  const rules = calling({ url: 'db:80', optional: true, timeout: '1s' })
  expect(outcomeOfWeb('rollout', [...app('web'), ...SINGLE_DATABASE], rules).staysAvailable).toBe(true)
})

test('users do not request the path of a probe', () => {
  const container = { readinessProbe: { httpGet: { path: '/ready', port: 80 } } }
  const objects = [...app('web', { container }), ...SINGLE_DATABASE]
  expect(outcomeOfWeb('PodDeletion', objects, calling('db:80', '/ready')).staysAvailable).toBe(true)
})

test('a path that never worked is listed, and the rest of its Service is still measured', () => {
  expect(outcomeOfWeb('rollout', app('web', { container: { lifecycle: {} } }), calling('db:80'))).toMatchObject({
    causes: ['web early-shutdown'],
    assumed: ['path /orders of Deployment default/web'],
  })
})

test('a hung dependency fails its caller', () => {
  const container = { readinessProbe: { httpGet: { path: '/ready', port: 80 } } }
  const objects = [...app('web', { container }), ...SINGLE_DATABASE]
  expect(outcomeOfWeb('ContainerHang', objects, calling({ url: 'db:80', timeout: '1s' }))).toMatchObject({
    staysAvailable: false,
    cause: 'requests for /orders fail without StatefulSet default/db',
  })
})

test('a hung Pod without probes fails requests until the hang ends', () => {
  expect(outcomeOfWeb('ContainerHang', app('web'), {})).toMatchObject({
    staysAvailable: false,
    finishes: true,
    outage: 120_000,
    causes: ['web undetected-hang'],
  })
})

test('calls by name fail while DNS is down', () => {
  expect(outcomeOfWeb('DnsOutage', [...app('web'), ...app('db')], calling('db:80'))).toMatchObject({
    staysAvailable: false,
    finishes: true,
    cause: 'requests for /orders fail without DNS',
  })
})

test('a probe that calls by name gets a finding while DNS is down', () => {
  const container = { readinessProbe: { httpGet: { path: '/ready', port: 80 } } }
  const { causes } = outcomeOfWeb('DnsOutage', [...app('web', { container }), ...app('db')], calling('db:80', '/ready'))
  expect(causes).toEqual(['web depends-on-dns'])
})

test.each([
  [{ livenessProbe: { httpGet: { port: 80 } } }, []],
  [{}, [expect.stringContaining('no probe of container "web"')]],
])('a hang is judged at the container that serves, even if it is not the first: %j', (container, messages) => {
  const shape = shapeOf('web', { container, sidecars: [PROXY] })
  shape.pod.containers.reverse()
  const { findings } = outcomeOfWeb('ContainerHang', [deployment('web', shape), service('web')], {})
  expect(findings.map(({ message }) => message)).toEqual(messages)
})

test.each([
  [{}, true],
  [{ onSigterm: { exitAfter: '0s' } }, false],
])('the finding for a sidecar with the rule %j says that its exit is assumed: %s', (rule, isAssumed) => {
  const { findings } = outcomeOfWeb('rollout', app('web', { sidecars: [PROXY] }), {
    proxy: { meshProxy: true, ...rule },
  })
  expect(findings[0].because.some((line) => line.includes('set images[].onSigterm'))).toBe(isAssumed)
})

test.each([
  ['ContainerHang', 1, ['web single-replica']],
  ['DnsOutage', 2, ['web depends-on-dns']],
])('%s is found even if a restart by the liveness probe leaves a Pod Ready', (scenario, replicas, expected) => {
  const container = { livenessProbe: { httpGet: { path: '/live', port: 80 } } }
  const rules = { web: { ...calling('db.example.com:80', '/live').web, startup: '5s' } }
  const { causes } = outcomeOfWeb(scenario, app('web', { replicas, container }), rules)
  expect(causes).toEqual(expected)
})
