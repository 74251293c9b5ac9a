import { expect, test } from 'vitest'
import {
  chainOf,
  claim,
  clusterAfter,
  pod,
  reference,
  typesOf,
  usingClaim,
  volume,
} from '../../../tests/diagnosis/faulty-cluster.ts'
import { diagnose } from '../diagnose.ts'

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution'
const HOSTNAME = 'kubernetes.io/hostname'
const cpu = (amount) => ({ resources: { requests: { cpu: amount } } })
const term = (topologyKey, app = 'web') => ({ topologyKey, labelSelector: { matchLabels: { app } } })
const apart = (key) => ({ affinity: { podAntiAffinity: { [REQUIRED]: [term(key)] } } })
const spread = (key, more = {}) => ({
  topologySpreadConstraints: [{ ...term(key), maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ...more }],
})
const on = (nodeName, spec = {}, container = {}) => pod(`on-${nodeName}`, { nodeName, ...spec }, container)
const HOST_PORT = { ports: [{ containerPort: 80, hostPort: 8080 }] }
const ON_NODE_1 = { nodeSelectorTerms: [{ matchExpressions: [{ key: HOSTNAME, operator: 'In', values: ['node-1'] }] }] }
const ON_NODE_2 = { nodeSelector: { [HOSTNAME]: 'node-2' } }

test.each([
  [{ type: 'request-does-not-fit', requested: '100', room: '2', exceedsEveryNode: true }, [pod('web', {}, cpu('100'))]],
  [
    { type: 'request-does-not-fit', requested: '1500m', exceedsEveryNode: false },
    [on('node-1', {}, cpu('1')), on('node-2', {}, cpu('1')), pod('web', {}, cpu('1500m'))],
  ],
  [
    { type: 'no-node-with-label', wanted: ['SSD'], found: ['ssd'] },
    ['kubectl label node node-1 disk=ssd', pod('web', { nodeSelector: { disk: 'SSD' } })],
  ],
  [
    { type: 'no-node-with-label', similarKey: 'disktype' },
    ['kubectl label node node-1 disktype=ssd', pod('web', { nodeSelector: { disktpye: 'ssd' } })],
  ],
  [
    { type: 'no-node-matches-affinity' },
    [pod('web', { ...ON_NODE_2, affinity: { nodeAffinity: { [REQUIRED]: ON_NODE_1 } } })],
  ],
  [
    { type: 'taint-not-tolerated', taint: 'team=a:NoSchedule' },
    ['kubectl taint node --all team=a:NoSchedule', pod('web')],
  ],
  [{ type: 'nodes-cordoned', nodes: ['node-2'] }, ['kubectl cordon node-1 node-2', pod('web', ON_NODE_2)]],
  [{ type: 'nodes-cordoned', nodes: ['node-2'] }, ['kubectl cordon node-2', on('node-1'), pod('web', apart(HOSTNAME))]],
  [{ type: 'request-does-not-fit' }, ['kubectl cordon node-1 node-2', pod('web', {}, cpu('100'))]],
  [{ type: 'anti-affinity-leaves-no-node', domains: 2 }, [on('node-1'), on('node-2'), pod('web', apart(HOSTNAME))]],
  [{ type: 'anti-affinity-of-other-pod', pod: 'on-node-1' }, [on('node-1', apart('kubernetes.io/os')), pod('web')]],
  [
    { type: 'pod-affinity-unmet', hasMatchingPod: false },
    [pod('web', { affinity: { podAffinity: { [REQUIRED]: [term(HOSTNAME, 'cache')] } } })],
  ],
  [{ type: 'no-node-with-topology-key', similarKey: HOSTNAME }, [pod('web', spread('hostname'))]],
  [
    { type: 'spread-counts-tainted-nodes' },
    ['kubectl taint node node-2 db:NoSchedule', on('node-1'), pod('web', spread(HOSTNAME))],
  ],
  [{ type: 'spread-exceeds-skew' }, [on('node-1'), on('node-2'), pod('web', spread(HOSTNAME, { minDomains: 3 }))]],
  [
    { type: 'host-port-taken', ports: [8080] },
    [on('node-1', {}, HOST_PORT), on('node-2', {}, HOST_PORT), pod('web', {}, HOST_PORT)],
  ],
  [{ type: 'scheduling-gate' }, [pod('web', { schedulingGates: [{ name: 'example.com/quota' }] })]],
  [{ type: 'unknown-scheduler-name' }, [pod('web', { schedulerName: 'default' })]],
  [{ type: 'gap-in-controller', role: 'scheduler' }, [pod('web', { schedulerName: 'batch' })]],
  [{ type: 'unknown-node-name', similar: 'node-1' }, [pod('web', { nodeName: 'ndoe-1' })]],
  [{ type: 'component-down' }, [(cluster) => cluster.crashController('kube-scheduler', '1m'), pod('web')]],
  [{ type: 'pod-claim-missing', near: { name: 'data' } }, [claim('data'), pod('web', usingClaim('dta'))]],
  [{ type: 'unknown-storage-class' }, [claim('data', { storageClassName: 'fast' }), pod('web', usingClaim('data'))]],
  [
    { type: 'volume-out-of-reach', nodes: ['node-1'] },
    [
      volume('disk', { nodeAffinity: { required: ON_NODE_1 } }),
      claim('data', { storageClassName: 'manual' }),
      'sleep 20',
      pod('web', { ...usingClaim('data'), ...ON_NODE_2 }),
    ],
  ],
  [
    { type: 'claim-used-by-one-pod', pod: 'on-node-1' },
    [
      volume('disk', { accessModes: ['ReadWriteOncePod'] }),
      claim('data', { storageClassName: 'manual', accessModes: ['ReadWriteOncePod'] }),
      on('node-1', usingClaim('data')),
      'sleep 20',
      pod('web', usingClaim('data')),
    ],
  ],
  [{ type: 'node-service-stopped' }, ['ssh node-2 systemctl stop kubelet', 'sleep 70', pod('web', ON_NODE_2)]],
])('a Pod has no node because of %j', (cause, steps) => {
  const cluster = clusterAfter('two-nodes', ...steps, 'sleep 3')
  expect(chainOf(cluster, 'Pod', 'web').at(-1).cause).toMatchObject(cause)
})

test('the chain ends in the template of the Deployment', () => {
  const cluster = clusterAfter(
    'two-nodes',
    'kubectl create deployment web --image=nginx:1.27',
    'kubectl set resources deployment web --requests=memory=96Gi',
    'sleep 20',
  )
  expect(chainOf(cluster, 'Deployment', 'web').at(-1)).toMatchObject({
    cause: { requested: '96Gi' },
    object: { kind: 'Deployment', name: 'web' },
    field: ['spec', 'template', 'spec', 'containers', 0, 'resources', 'requests', 'memory'],
  })
})

test('a cordon and a taint are no problem for a Pod that fits elsewhere', () => {
  const cluster = clusterAfter(
    'three-nodes',
    'kubectl cordon node-1',
    'kubectl taint node node-2 db:NoSchedule',
    pod('web'),
    'sleep 20',
  )
  expect(chainOf(cluster, 'Pod', 'web')).toEqual([])
  expect(chainOf(cluster, 'Node', 'node-1')).toEqual([])
})

test('a cluster without nodes says so', () => {
  expect(typesOf(chainOf(clusterAfter('no-nodes', pod('web'), 'sleep 3'), 'Pod', 'web')).at(-1)).toBe('no-nodes')
})

test('a Pod that has waited for long is about to be scheduled once a node accepts it', () => {
  const waiting = pod('web', { nodeSelector: { disk: 'ssd' } })
  const cluster = clusterAfter('two-nodes', waiting, 'sleep 900', 'kubectl label node node-1 disk=ssd')
  // The Pod has its node by the time a command could show any evidence.
  const [chain] = diagnose(cluster.world(), { type: 'object', object: reference('Pod', 'web') })
  expect(typesOf(chain).at(-1)).toBe('awaiting-scheduler')
})
