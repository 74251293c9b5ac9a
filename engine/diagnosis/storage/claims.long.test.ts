import { expect, test } from 'vitest'
import { chainOf, claim, clusterAfter, pod, usingClaim, volume } from '../../../tests/diagnosis/faulty-cluster.ts'
import { cluster } from '../../index.ts'

const manual = (spec = {}) => claim('data', { storageClassName: 'manual', ...spec })
const storageClass = (provisioner, volumeBindingMode = 'Immediate') => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'manual' },
  provisioner,
  volumeBindingMode,
})
const LOCAL = storageClass('kubernetes.io/no-provisioner', 'WaitForFirstConsumer')
const rootOf = (own) => chainOf(own, 'PersistentVolumeClaim', 'data').at(-1)?.cause

test.each([
  [
    { type: 'unknown-storage-class', similar: 'manual' },
    [volume('disk'), claim('data', { storageClassName: 'manaul' })],
  ],
  [{ type: 'claim-without-class', isExplicit: false }, [claim('data')]],
  [{ type: 'volume-differs', property: 'storageClassName' }, [volume('disk'), claim('data')]],
  [{ type: 'volume-differs', property: 'capacity' }, [volume('disk', { capacity: { storage: '1G' } }), manual()]],
  [{ type: 'volume-differs', property: 'accessModes' }, [volume('disk'), manual({ accessModes: ['ReadWriteMany'] })]],
  [{ type: 'volume-differs', property: 'volumeMode' }, [volume('disk'), manual({ volumeMode: 'Block' })]],
  [
    { type: 'volume-differs', property: 'labels' },
    [volume('disk'), manual({ selector: { matchLabels: { tier: 'a' } } })],
  ],
  [{ type: 'volume-released' }, [volume('disk'), manual(), 'sleep 20', 'kubectl delete pvc data', manual()]],
  [
    { type: 'volume-taken', claim: 'default/first' },
    [volume('disk'), claim('first', { storageClassName: 'manual' }), 'sleep 20', manual()],
  ],
  [{ type: 'claim-volume-missing', similar: 'disk' }, [volume('disk'), manual({ volumeName: 'dsik' })]],
  [{ type: 'no-volume-of-class' }, [LOCAL, manual(), pod('web', usingClaim('data'))]],
  [{ type: 'claim-being-bound' }, [storageClass('rancher.io/local-path'), manual()]],
  [{ type: 'gap-in-controller', role: 'provisioner' }, [storageClass('example.com/nfs'), manual()]],
  [{ type: 'provisioner-silent' }, [storageClass('rancher.io/local-path'), manual(), 'sleep 60']],
  [{ type: 'provisioner-silent' }, [storageClass('rancher.io/localpath'), manual()]],
])('a claim is not bound because of %j', (cause, steps) => {
  expect(rootOf(clusterAfter('two-nodes', ...steps, 'sleep 5'))).toMatchObject(cause)
})

test.each([
  ['is bound', [volume('disk'), manual()]],
  ['waits for its first consumer', [LOCAL, manual()]],
])('a claim that %s has no chain', (_, steps) => {
  expect(rootOf(clusterAfter('two-nodes', ...steps, 'sleep 90'))).toBeUndefined()
})

test('a disk is attached to one node at a time', () => {
  const own = cluster({ nodes: [{ count: 2, zones: ['a'] }], addOns: ['disk-driver'] })
  const onNode = (name, nodeName) =>
    pod(name, { ...usingClaim('data'), nodeName }, { volumeMounts: [{ name: 'data', mountPath: '/data' }] })
  own.apply([storageClass('disk.csi.example.com'), manual(), onNode('first', 'node-1')])
  own.advance('90s')
  own.apply(onNode('web', 'node-2'))
  own.advance('30s')
  expect(chainOf(own, 'Pod', 'first')).toEqual([])
  expect(chainOf(own, 'Pod', 'web').at(-1).cause).toMatchObject({ type: 'volume-attached-elsewhere', node: 'node-1' })
})

test('a provisioner that refuses a claim is quoted', () => {
  const own = clusterAfter('two-nodes', storageClass('kubernetes.io/missing'), manual(), 'sleep 30')
  expect(rootOf(own)).toMatchObject({ type: 'provisioning-failed', provisioner: 'kubernetes.io/missing' })
})

test.each([
  ['is not a directory', { hostPath: { path: '/missing', type: 'Directory' } }],
  ['registered CSI drivers', { hostPath: undefined, csi: { driver: 'disk.csi.example.com', volumeHandle: 'disk' } }],
])('the kubelet cannot mount a bound volume: %s', (text, source) => {
  const user = pod('web', usingClaim('data'), { volumeMounts: [{ name: 'data', mountPath: '/data' }] })
  const own = clusterAfter('two-nodes', volume('disk', source), manual(), user, 'sleep 200')
  const cause = { type: 'claim-mount-failed', message: expect.stringContaining(text) }
  expect(chainOf(own, 'Pod', 'web').at(-1).cause).toMatchObject(cause)
})
