/** Rules of the scheduler's volume plugins. */
import { expect, test } from 'vitest'
import { inZone, ON_NODE_1, object, place, placeAfter, pod, twoZones, ZONE } from './fixtures.ts'

const BETA_ZONE = 'failure-domain.beta.kubernetes.io/zone'
const DRIVER = 'disk.example.com'

const storage = (kind, name, fields) => object('storage.k8s.io/v1', kind, name, fields)
const storageClass = (fields) =>
  storage('StorageClass', 'late', { provisioner: DRIVER, volumeBindingMode: 'WaitForFirstConsumer', ...fields })
const LOCAL = storageClass({ provisioner: 'kubernetes.io/no-provisioner' })
const COMMON = { accessModes: ['ReadWriteOnce'], storageClassName: 'late' }

const volume = (name, size, spec = {}, labels = {}) =>
  object('v1', 'PersistentVolume', name, {
    metadata: { labels },
    spec: { ...COMMON, capacity: { storage: size }, csi: { driver: DRIVER, volumeHandle: name }, ...spec },
  })
const zonal = (zone) => ({ nodeAffinity: { required: inZone(zone) } })
const claim = (name, size = '1Gi', spec = {}) =>
  object('v1', 'PersistentVolumeClaim', name, {
    spec: { ...COMMON, resources: { requests: { storage: size } }, ...spec },
  })
const using = (name, claims, shape = {}) =>
  pod(name, {
    volumes: claims.map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } })),
    ...shape,
  })

const selectedNode = (cluster) => cluster.get('pvc', 'c').metadata.annotations?.['volume.kubernetes.io/selected-node']

test('each claim gets the smallest volume that fits and that the node can access', () => {
  const cluster = twoZones()
  const volumes = [
    ...['3Gi', '2Gi', '9Gi', '1Gi'].map((size) => volume(`a${size[0]}`, size, zonal('a'))),
    volume('b2', '2Gi', zonal('b')),
  ]
  expect(place(cluster, LOCAL, volumes, claim('c', '2Gi'), claim('d', '2Gi'), using('p', ['c', 'd']))).toBe('node-1')
  expect(cluster.list('pvc').map(({ spec }) => spec.volumeName)).toEqual(['a2', 'a3'])
})

test('a Pod waits for its claim, then for a volume, and is retried when each appears', () => {
  const cluster = twoZones()
  expect(place(cluster, LOCAL, using('p', ['c']))).toMatch('persistentvolumeclaim "c" not found')
  expect(place(cluster, claim('c'))).toMatch("didn't find available persistent volumes")
  expect(place(cluster, volume('v', '1Gi', zonal('b')))).toBe('node-2')
})

test('a Pod waits for a claim that binds immediately', () => {
  const cluster = twoZones()
  const immediate = { storageClassName: '' }
  expect(place(cluster, claim('c', '1Gi', immediate), using('p', ['c']))).toMatch('unbound immediate')
  cluster.apply(volume('v', '1Gi', { ...immediate, ...zonal('b') }))
  cluster.advance('15s')
  expect(place(cluster)).toBe('node-2')
})

test.each([
  ['node affinity', zonal('b'), {}, "didn't match PersistentVolume's node affinity"],
  ['zone label', {}, { [ZONE]: 'b__c' }, 'no available volume zone'],
  ['beta zone label', {}, { [BETA_ZONE]: 'b' }, 'no available volume zone'],
])('a bound volume keeps a Pod to the nodes of its %s', (_source, spec, labels, message) => {
  const cluster = twoZones()
  const bound = [volume('v', '1Gi', spec, labels), claim('c', '1Gi', { volumeName: 'v' })]
  expect(place(cluster, ...bound, using('p', ['c'], ON_NODE_1))).toMatch(message)
  expect(placeAfter(cluster, `kubectl label node node-1 ${ZONE}=b ${BETA_ZONE}=b --overwrite`)).toBe('node-1')
})

test('a claim that is being deleted is not used', () => {
  const cluster = twoZones()
  cluster.apply({ ...claim('c'), metadata: { name: 'c', finalizers: ['example.com/hold'] } })
  cluster.delete('pvc', 'c')
  expect(place(cluster, using('p', ['c']))).toMatch('persistentvolumeclaim "c" is being deleted')
})

test('an ephemeral volume does not use a claim that another owner made', () => {
  const volumes = [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: claim('').spec } } }]
  expect(place(twoZones(), LOCAL, claim('p-data'), pod('p', { volumes }))).toMatch('pod is not owner')
})

test.each(['a', 'b'])('a volume is provisioned within the allowed topologies: zone %s', (zone) => {
  const cluster = twoZones()
  const allowedTopologies = [{ matchLabelExpressions: [{ key: ZONE, values: [zone] }] }]
  place(cluster, storageClass({ allowedTopologies }), claim('c'), using('p', ['c']))
  expect(selectedNode(cluster)).toBe(zone === 'a' ? 'node-1' : 'node-2')
})

test('a driver that reports capacity provisions only where its class has enough for one volume', () => {
  const cluster = twoZones()
  const capacity = (name, zone, fields) =>
    storage('CSIStorageCapacity', name, {
      storageClassName: 'late',
      nodeTopology: { matchLabels: { [ZONE]: zone } },
      ...fields,
    })
  const unusable = [
    capacity('fragmented', 'a', { capacity: '9Gi', maximumVolumeSize: '1Gi' }),
    capacity('other-class', 'a', { capacity: '9Gi', storageClassName: 'other' }),
    capacity('nowhere', 'a', { capacity: '9Gi', nodeTopology: undefined }),
    capacity('unknown', 'a', {}),
  ]
  const driver = storage('CSIDriver', DRIVER, { spec: { storageCapacity: true } })
  const message = place(cluster, storageClass(), driver, unusable, claim('c', '2Gi'), using('p', ['c']))
  expect(message).toMatch('2 node(s) did not have enough free storage')
  place(cluster, capacity('exact', 'b', { capacity: '2Gi' }))
  expect(selectedNode(cluster)).toBe('node-2')
})

test('a ReadWriteOncePod claim has one Pod at a time', () => {
  const cluster = twoZones()
  const exclusive = { accessModes: ['ReadWriteOncePod'] }
  const bound = [volume('v', '1Gi', exclusive), claim('c', '1Gi', { ...exclusive, volumeName: 'v' })]
  expect(place(cluster, ...bound, using('first', ['c']), using('p', ['c']))).toMatch('ReadWriteOncePod')
  expect(placeAfter(cluster, 'kubectl delete pod first')).toMatch(/^node-/)
})

const gce = (pdName, readOnly) => ({ gcePersistentDisk: { pdName, readOnly } })
const ebs = (volumeID) => ({ awsElasticBlockStore: { volumeID, readOnly: true } })
const iscsi = (name, readOnly) => ({
  iscsi: { targetPortal: 'a', iqn: `iqn.2001-04.com.example:${name}`, lun: 0, readOnly },
})
const rbd = (fields) => ({ rbd: { monitors: ['m'], pool: 'p', image: 'i', ...fields } })

test.each([
  [gce('a'), gce('a', true), true],
  [gce('a', true), gce('a'), true],
  [gce('a', true), gce('a', true), false],
  [gce('a'), gce('b'), false],
  [ebs('a'), ebs('a'), true],
  [ebs('a'), ebs('b'), false],
  [iscsi('a'), iscsi('a'), true],
  [iscsi('a', true), iscsi('a', true), false],
  [iscsi('a'), iscsi('b'), false],
  [rbd(), rbd({ monitors: ['n', 'm'] }), true],
  [rbd(), rbd({ monitors: ['n'] }), false],
  [rbd(), rbd({ pool: 'q' }), false],
  [rbd(), rbd({ image: 'j' }), false],
  [rbd({ readOnly: true }), rbd({ readOnly: true }), false],
  [rbd(), iscsi('a'), false],
  [gce('a'), rbd(), false],
])('two Pods on a node share a disk only to read it: %j and %j', (first, second, conflicts) => {
  const cluster = twoZones()
  const withDisk = (name, disk) => pod(name, { volumes: [{ name: 'disk', ...disk }], ...ON_NODE_1 })
  const placement = place(cluster, withDisk('first', first), withDisk('p', second))
  expect(placement).toMatch(conflicts ? 'no available disk' : /^node-1$/)
  if (conflicts) expect(placeAfter(cluster, 'kubectl delete pod first')).toBe('node-1')
})

test('a node takes no more volumes than its CSINode allows, and a shared volume counts once', () => {
  const cluster = twoZones()
  const drivers = [{ name: DRIVER, nodeID: 'node-1', allocatable: { count: 1 } }]
  cluster.apply([
    storage('CSIDriver', DRIVER, { spec: { attachRequired: false } }),
    storage('CSINode', 'node-1', { spec: { drivers } }),
    ...['c', 'd'].flatMap((name) => [volume(name, '1Gi'), claim(name, '1Gi', { volumeName: name })]),
  ])
  cluster.advance('20s')
  const pods = [using('first', ['c'], ON_NODE_1), using('second', ['c'], ON_NODE_1), using('p', ['d'], ON_NODE_1)]
  expect(place(cluster, ...pods)).toMatch('exceed max volume count')
  expect(cluster.get('pod', 'second').spec.nodeName).toBe('node-1')
  expect(placeAfter(cluster, 'kubectl delete pod first second')).toBe('node-1')
})

test.each([
  ['node-1', /exceed max volume count/],
  ['node-2', /^node-1$/],
])(
  'a volume that no Pod uses counts against the limit of the node that it is attached to: %s',
  (nodeName, expected) => {
    const cluster = twoZones()
    const spec = { attacher: DRIVER, nodeName, source: { persistentVolumeName: 'old' } }
    cluster.apply(
      [
        storage('CSINode', 'node-1', {
          spec: { drivers: [{ name: DRIVER, nodeID: 'node-1', allocatable: { count: 1 } }] },
        }),
        storage('VolumeAttachment', 'old', { metadata: { finalizers: ['example.com/detach'] }, spec }),
        [volume('old', '1Gi'), volume('v', '1Gi'), claim('c', '1Gi', { volumeName: 'v' })],
      ].flat(),
    )
    cluster.advance('20s')
    expect(place(cluster, using('p', ['c'], ON_NODE_1))).toMatch(expected)
  },
)
