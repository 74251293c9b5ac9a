import { expect, test } from 'vitest'
import {
  autoscaler,
  claim,
  core,
  daemonSet,
  deployment,
  inventoryOf,
  persistentVolume,
  selecting,
  statefulSet,
} from '../fixtures.ts'
import { DEFAULT_POOL, inferNodePools } from './infer-nodes.ts'
import '../../../parts/index.ts'

const GIB = 1024 ** 3
const HOST = 'kubernetes.io/hostname'
const ZONE = 'topology.kubernetes.io/zone'
const REGION = 'topology.kubernetes.io/region'
const required = (terms) => ({ requiredDuringSchedulingIgnoredDuringExecution: terms })
const requesting = (requests, replicas = 1) => ({ replicas, container: { resources: { requests } } })
const onNodes = (key, operator, ...values) => ({
  pod: {
    affinity: { nodeAffinity: required({ nodeSelectorTerms: [{ matchExpressions: [{ key, operator, values }] }] }) },
  },
})
const spreadOver = (topologyKey, minDomains) => ({ pod: { topologySpreadConstraints: [{ topologyKey, minDomains }] } })
const avoiding = (app) => ({
  affinity: { podAntiAffinity: required([{ topologyKey: HOST, labelSelector: selecting(app) }]) },
})
const poolsFor = (...objects) => inferNodePools(inventoryOf(...objects))
const pools = (...differences) => differences.map((difference) => ({ ...DEFAULT_POOL, ...difference }))

test.each([
  [{}, {}],
  [requesting({ cpu: '1700m' }), {}],
  [requesting({ cpu: '1701m' }), { milliCpu: 4000 }],
  [requesting({ cpu: '1' }, 6), { milliCpu: 4000 }],
  [{ ...requesting({ cpu: '1' }, 6), pod: { affinity: { podAffinity: {} } } }, { milliCpu: 8000 }],
  [requesting({ memory: '4Gi' }), { memoryBytes: 8 * GIB }],
  [requesting({ 'ephemeral-storage': '36Gi' }), {}],
  [requesting({ 'ephemeral-storage': '37Gi' }), { ephemeralBytes: 64 * GIB }],
  [requesting({ 'nvidia.com/gpu': '2', 'amd.com/gpu': '0' }), { resources: { 'nvidia.com/gpu': '2' } }],
  [{ replicas: 270 }, {}],
  [{ replicas: 271 }, { count: 4 }],
  [onNodes('disk', 'Exists'), { labels: { disk: 'true' } }],
  [onNodes('disk', 'NotIn', 'hdd'), {}],
  [onNodes('cores', 'Gt', '4'), { labels: { cores: '5' } }],
  [onNodes('cores', 'Lt', '4'), { labels: { cores: '3' } }],
  [onNodes(ZONE, 'Exists'), {}],
  [onNodes(ZONE, 'NotIn', 'west'), {}],
  [onNodes(HOST, 'Exists'), {}],
  [onNodes('kubernetes.io/os', 'DoesNotExist'), {}],
  [{ pod: { os: { name: 'linux' } } }, {}],
  [{ pod: { os: { name: 'windows' } } }, { labels: { 'kubernetes.io/os': 'windows' } }],
  [spreadOver(ZONE, 4), { count: 4, zones: ['zone-a', 'zone-b', 'zone-c', 'zone-d'] }],
  [spreadOver('rack'), { spread: { rack: ['domain-a', 'domain-b', 'domain-c'] } }],
  [{ pod: { ...spreadOver('rack').pod, nodeSelector: { rack: 'top' } } }, { spread: { rack: ['top'] } }],
  [spreadOver(REGION), { spread: { [REGION]: ['domain-a'] } }],
  [spreadOver(''), {}],
  [spreadOver(HOST, 5000), { count: 5000 }],
  [spreadOver(HOST, 5001), {}],
  [requesting({ cpu: 'much' }), {}],
  [{ replicas: 5, pod: { ...avoiding('web'), ...spreadOver(HOST, 7).pod } }, { count: 7 }],
  [{ replicas: 5, pod: { ...avoiding('web'), ...spreadOver(HOST, 4).pod } }, { count: 5 }],
  [{ replicas: 5, pod: avoiding('web') }, { count: 5 }],
  [{ replicas: 5, container: { ports: [{ containerPort: 80 }] } }, {}],
  [{ replicas: 5, container: { ports: [{ containerPort: 80 }] }, pod: { hostNetwork: true } }, { count: 5 }],
])('a Deployment with %j changes the default pool by %j', (shape, difference) => {
  expect(poolsFor(deployment('web', shape))).toEqual(pools(difference))
})

const limitRange = (id, type) => core('LimitRange', id, { spec: { limits: [{ type, max: { cpu: '3' } }] } })
const onHostPort = (hostPort) => ({ replicas: 2, container: { ports: [{ hostPort }] } })

test.each([
  ['a node name', [deployment('a', { pod: { nodeName: 'big' } })], [{}, { count: 1, names: ['big'] }]],
  ['a zone', [deployment('a', onNodes(ZONE, 'In', 'west'))], [{}, { zones: ['west'] }]],
  [
    'conflicting labels',
    [deployment('a', onNodes('disk', 'In', 'ssd')), deployment('b', onNodes('disk', 'In', 'hdd'))],
    [{ labels: { disk: 'ssd' } }, { labels: { disk: 'hdd' } }],
  ],
  ['a DaemonSet', [daemonSet('a', requesting({ cpu: '3' }))], [{ milliCpu: 4000 }]],
  ['a LimitRange', [deployment('a'), limitRange('max', 'Container')], [{ milliCpu: 4000 }]],
  [
    'LimitRanges that set no default',
    [deployment('a'), limitRange('max', 'Pod'), limitRange('max.shop', 'Container')],
    [{}],
  ],
  [
    'anti-affinity to other Pods',
    [deployment('a', { pod: avoiding('b') }), deployment('b', { replicas: 3 }), daemonSet('b')],
    [{ count: 4 }],
  ],
  [
    'a shared host port',
    [deployment('a', onHostPort(80)), deployment('b', onHostPort(80)), deployment('c', onHostPort(81))],
    [{ count: 4 }],
  ],
  [
    'a local volume',
    [
      statefulSet('a', { ...requesting({ cpu: '3' }), volumeClaimTemplates: [claim('data')] }),
      persistentVolume('disk', {
        nodeAffinity: {
          required: { nodeSelectorTerms: [{ matchExpressions: [{ key: HOST, operator: 'In', values: ['big'] }] }] },
        },
      }),
    ],
    [{ milliCpu: 4000 }, { count: 1, names: ['big'], milliCpu: 4000 }],
  ],
])('the pools for %s', (_title, objects, differences) => {
  expect(poolsFor(...objects)).toEqual(pools(...differences))
})

test.each([
  [false, {}],
  [true, { count: 6, milliCpu: 16000 }],
])('spare capacity (%s) covers maxReplicas, a surge and the loss of a zone', (hasSpareCapacity, difference) => {
  const inventory = inventoryOf(deployment('web', requesting({ cpu: '100m' })), autoscaler('web', { maxReplicas: 288 }))
  expect(inferNodePools(inventory, { hasSpareCapacity })).toEqual(pools(difference))
})

test('the node of several local volumes has the labels that their Pod selects', () => {
  const names = ['data', 'logs']
  const nodeSelectorTerms = [{ matchExpressions: [{ key: HOST, operator: 'In', values: ['big'] }] }]
  const storage = names.flatMap((name) => [
    claim(name, { volumeName: name }),
    persistentVolume(name, { nodeAffinity: { required: { nodeSelectorTerms } } }),
  ])
  const volumes = names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } }))
  const database = deployment('db', { pod: { nodeSelector: { role: 'db' }, volumes } })
  expect(poolsFor(database, ...storage)).toEqual(pools({}, { count: 1, names: ['big'], labels: { role: 'db' } }))
})

test('after 26 letters, zones are numbered', () => {
  expect(poolsFor(deployment('web', spreadOver(ZONE, 27)))[0].zones.slice(-2)).toEqual(['zone-z', 'zone-26'])
})

test.each([
  [{ cpu: '100' }, false, 128],
  [{ cpu: '100' }, true, 16],
  [{ cpu: '16' }, true, 32],
  [{ cpu: '100', 'nvidia.com/gpu': '1' }, true, 128],
])('a Pod that requests %j, with isSelfContained %s, gets nodes with %i CPUs', (requests, isSelfContained, cpus) => {
  const inventory = inventoryOf(deployment('web', { container: { resources: { requests } } }))
  expect(inferNodePools(inventory, { isSelfContained })[0].milliCpu).toBe(cpus * 1000)
})

test.each([
  [undefined, { disk: 'true' }],
  [['gpu=a'], { gpu: 'true' }],
  [[], {}],
])('with the listed labels %j, alternative terms give the nodes %j', (nodeLabels, labels) => {
  const nodeSelectorTerms = ['disk', 'gpu'].map((key) => ({ matchExpressions: [{ key, operator: 'Exists' }] }))
  const web = deployment('web', { pod: { affinity: { nodeAffinity: required({ nodeSelectorTerms }) } } })
  expect(inferNodePools(inventoryOf(web), { nodeLabels })).toEqual(pools({ labels }))
})

test('of the values that a Pod allows, the nodes get a listed one', () => {
  const inventory = inventoryOf(deployment('web', onNodes('pool', 'In', 'old', 'new')))
  expect(inferNodePools(inventory, { nodeLabels: ['pool=new'] })).toEqual(pools({ labels: { pool: 'new' } }))
})
