import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import {
  apiObject,
  autoscaler,
  barePod,
  claim,
  core,
  daemonSet,
  deployment,
  deployObjects,
  job,
  manifestOf,
  networkPolicy,
  peersWith,
  service,
} from '../fixtures.ts'
import { DEFAULT_POOL } from '../setup/infer-nodes.ts'
import { standInClass } from '../setup/storage.ts'
import { storedAs } from '../upgrade/prerequisites.ts'
import { isOnlyNodes } from './deploy.ts'
import '../../../parts/index.ts'

const WEB = deployment('web')
const environmentWith = (config, ...existing) => ({
  environment: { config: { ...DEFAULT_CONFIG, ...config }, existing: existing.map(manifestOf) },
})
const statusesIn = ({ readinessByObject }) => [...readinessByObject.values()]
const stores = ({ world }, object) => storedAs(world, manifestOf(object)) !== undefined

test.each([
  ['a plain check', WEB, {}, 3, true, 0],
  ['a scenario', WEB, { hasSpareCapacity: true }, 3, true, 1],
  ['a preset', WEB, { preset: 'one-node' }, 1, false, 0],
  [
    'a preset that is too small',
    deployment('web', { pod: { nodeSelector: { 'topology.kubernetes.io/zone': 'west' } } }),
    { preset: 'one-node', timeout: 15_000 },
    6,
    true,
    2,
  ],
  [
    'described nodes',
    WEB,
    { preset: 'one-node', ...environmentWith({ nodes: [{ ...DEFAULT_POOL, count: 2 }] }) },
    2,
    false,
    0,
  ],
])('the nodes for %s', (_title, object, options, count, hasInferredNodes, assumed) => {
  const deployed = deployObjects([object], options)
  expect(deployed.world.machines.size).toBe(count)
  expect(deployed.hasInferredNodes).toBe(hasInferredNodes)
  expect(deployed.assumptions.filter(({ topic }) => topic === 'nodes')).toHaveLength(assumed)
})

test.each([
  [false, []],
  [true, [networkPolicy('deny', 'Ingress'), claim('data', { storageClassName: 'fast' })]],
])('a preset gets a policy agent and storage only if they are needed: %s', (isNeeded, objects) => {
  const deployed = deployObjects(objects, { preset: 'one-node' })
  expect(stores(deployed, daemonSet('kube-network-policies.kube-system'))).toBe(isNeeded)
  expect(stores(deployed, standInClass('local-path'))).toBe(isNeeded)
  expect(deployed.setup.placeholders.some(({ object }) => object.kind === 'CSIDriver')).toBe(isNeeded)
})

test.each([
  [{ memoryBytes: 1024 }, [autoscaler('web')], true],
  [{}, [autoscaler('web')], false],
  [{ memoryBytes: 1024 }, [], false],
])('metrics-server needs both a described usage and an autoscaler (%#)', (usage, objects, expected) => {
  const deployed = deployObjects(objects, environmentWith({ images: [{ match: 'app', ...usage }] }))
  expect(stores(deployed, deployment('metrics-server.kube-system'))).toBe(expected)
})

test('an object whose error is known is not waited for, and neither are its dependents', () => {
  const deployed = deployObjects([
    core('ConfigMap', 'invalid', { data: { 'a b': 'c' } }),
    deployment('web', { container: { envFrom: [{ configMapRef: { name: 'invalid' } }] } }),
    service('web'),
  ])
  expect(statusesIn(deployed)).toEqual(['not ready', 'not ready'])
  expect(deployed.readyAfter).toBeUndefined()
  expect(deployed.findings).toMatchObject([{ rule: 'invalid-manifest' }])
})

test('the simulation goes on behind a missing object, and records whose readiness rests on it', () => {
  const deployed = deployObjects(
    [
      deployment('web', { container: { envFrom: [{ configMapRef: { name: 'absent' } }] } }),
      service('web'),
      deployment('other'),
    ],
    { isClosed: true },
  )
  expect(statusesIn(deployed)).toEqual(['ready', 'ready', 'ready'])
  expect([...deployed.lackingObjects]).toEqual(['Deployment default/web', 'Service default/web'])
  expect(deployed.findings).toMatchObject([{ cause: { type: 'not-in-input' } }])
})

test('an object that nothing acts on is assumed to work', () => {
  const deployed = deployObjects([job('a', { suspend: true }), service('a')])
  expect(statusesIn(deployed)).toEqual(['unjudged', 'unjudged'])
  expect(deployed.assumptions.at(-1).message).toBe(
    'Validated, and assumed to work: the Job is suspended, so it creates no Pods.',
  )
})

const shell = (script, fields = {}) => ({ image: 'busybox:1.36', command: ['sh', '-c', script], ...fields })

test('a late crash is a failure, and a late exit with code 0 is not', () => {
  const { findings } = deployObjects([
    barePod('a', { container: shell('sleep 30; exit 1') }),
    barePod('b', { container: shell('sleep 30') }),
  ])
  expect(findings).toMatchObject([
    { object: 'Pod default/a', cause: { type: 'container-crashes', state: { type: 'does-not-stay-ready' } } },
  ])
})

test('a Job that has deleted its Pods is explained by their last logs', () => {
  const failing = job('a', {
    backoffLimit: 1,
    pod: { restartPolicy: 'OnFailure' },
    container: shell('echo broken; exit 3'),
  })
  expect(deployObjects([failing], { timeout: 60_000 }).findings).toMatchObject([
    {
      message: expect.stringContaining('exit code 3'),
      cause: {
        evidence: expect.arrayContaining(['Job has reached the specified backoff limit', 'log: broken']),
      },
    },
  ])
})

test('only the container that crashes on a made-up Secret becomes a stand-in', () => {
  const initContainers = [shell('test -n "$PASSWORD"', { name: 'init', envFrom: [{ secretRef: { name: 'db' } }] })]
  const { findings, images } = deployObjects(
    [barePod('a', { container: { image: 'nginx:1.27' }, pod: { initContainers } })],
    { timeout: 30_000 },
  )
  expect(findings).toEqual([])
  expect(images.rules).toEqual([{ match: 'busybox:1.36', container: 'init' }])
})

test('the image of a CronJob is checked without running it', () => {
  const { spec } = job('a', {
    container: { image: 'INVALID' },
    pod: { initContainers: [{ name: 'init', image: 'nginx' }] },
  })
  const cronJob = apiObject('batch/v1', 'CronJob', 'a', { spec: { schedule: '@yearly', jobTemplate: { spec } } })
  expect(deployObjects([cronJob]).findings).toMatchObject([{ cause: { type: 'unpullable-image', container: 'main' } }])
})

test('of existing objects, only rejections are reported', () => {
  expect(deployObjects([], environmentWith({}, core('Secret', 'A'), core('Endpoints', 'a'))).findings).toMatchObject([
    { object: 'Secret default/A' },
  ])
})

test.each([
  ['all input is read', {}, true],
  ['input is unread', { isIncomplete: true }, false],
  ['a peer is not rendered', { peers: { ...peersWith(), unrenderedDeployersIn: () => [{}] } }, false],
])('whether a NetworkPolicy is blamed if %s', (_title, options, isBlamed) => {
  const waiting = barePod('a', {
    pod: { initContainers: [shell('until nc -z web 80; do sleep 5; done', { name: 'wait' })] },
  })
  const { findings } = deployObjects([waiting, WEB, service('web'), networkPolicy('deny', 'Ingress')], {
    timeout: 15_000,
    ...options,
  })
  expect(findings[0].cause.type === 'blocked-call').toBe(isBlamed)
})

const SETTINGS_FILE = { volumes: [{ name: 'a', configMap: { name: 'absent' } }] }
const PROJECTED_FILE = { volumes: [{ name: 'a', projected: { sources: [{ configMap: { name: 'absent' } }] } }] }
const SECRET_FILE = { volumes: [{ name: 'a', secret: { secretName: 'absent' } }] }
const NEVER_READY = { image: 'nginx:1.27', readinessProbe: { httpGet: { port: 80, path: '/ready' } } }
const MOUNT = { volumeMounts: [{ name: 'a', mountPath: '/data' }] }

test.each([
  ['mounts a missing ConfigMap', MOUNT, SETTINGS_FILE, true],
  ['mounts a projection of it', MOUNT, PROJECTED_FILE, true],
  ['does not mount it', {}, SETTINGS_FILE, false],
])('whether an unready container that %s becomes a stand-in', (_title, mount, pod, isReplaced) => {
  const { images } = deployObjects([barePod('a', { container: { ...NEVER_READY, ...mount }, pod })], {
    timeout: 15_000,
  })
  expect(images.rules).toHaveLength(isReplaced ? 1 : 0)
})

test('an unready container that mounts a Secret which the described cluster lacks becomes a stand-in', () => {
  const unready = barePod('a', { container: { ...NEVER_READY, ...MOUNT }, pod: SECRET_FILE })
  expect(deployObjects([unready], { timeout: 15_000, isClosed: true }).images.rules).toHaveLength(1)
})

test.each([
  ['a warning', service('web', { externalIPs: ['192.0.2.1'] }), true],
  ['a missing ConfigMap, which is made up', barePod('a', { pod: SETTINGS_FILE }), true],
  ['a misspelt scale target', autoscaler('wbe'), false],
  ['a rejected manifest', core('Secret', 'A'), false],
])('whether a Check keeps its preset despite %s', (_title, object, keepsPreset) => {
  expect(deployObjects([WEB, object], { preset: 'one-node' }).hasInferredNodes).toBe(!keepsPreset)
})

test.each([
  ['one-node', true],
  ['control-plane', false],
  ['bare-machines', false],
])('whether other nodes can replace those of the preset %s', (preset, expected) => {
  expect(isOnlyNodes(preset)).toBe(expected)
})

const METRICS_API = {
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  metadata: { name: 'v1beta1.metrics.k8s.io' },
}

test.each([
  ['traffic', [autoscaler('web')], { hasTraffic: true }, ['metrics-server']],
  ['no traffic', [autoscaler('web')], {}, []],
  ['its own metrics API', [autoscaler('web'), METRICS_API], { hasTraffic: true }, []],
])('the add-ons for an autoscaler in a preset with %s', (_title, objects, options, addOns) => {
  expect(deployObjects(objects, { preset: 'one-node', ...options }).inferredAddOns).toEqual(addOns)
})
