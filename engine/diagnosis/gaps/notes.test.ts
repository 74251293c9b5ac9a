import { expect, test } from 'vitest'
import { notesAbout, unpinnedHostPathOf } from './notes.ts'

const podOf = (metadata = {}, spec = {}) => ({
  kind: 'Pod',
  metadata: { name: 'web', namespace: 'shop', ...metadata },
  spec: { containers: [], volumes: [{ name: 'data', hostPath: { path: '/data' } }], ...spec },
})
const volumeOf = (spec) => ({ kind: 'PersistentVolume', metadata: {}, spec: { hostPath: { path: '/data' }, ...spec } })
const ownedBy = (kind) => ({ ownerReferences: [{ kind, name: 'web', controller: true }] })

test.each([
  ['istio-injection', 1],
  ['sidecar.istio.io/inject', 1],
  ['cert-manager.io/issuer', 1],
  ['notistio.io/inject', 0],
  ['app.kubernetes.io/name', 0],
])('the annotation %s gets %d notes', (key, count) => {
  expect(notesAbout({ kind: 'Namespace', metadata: { annotations: { [key]: 'true' } } })).toHaveLength(count)
})

test.each([
  ['a Pod of a ReplicaSet', podOf(ownedBy('ReplicaSet')), '/data'],
  ['a Pod of a DaemonSet', podOf(ownedBy('DaemonSet')), undefined],
  ['a Pod with a nodeSelector', podOf({}, { nodeSelector: { disk: 'ssd' } }), undefined],
  ['a Pod of the cluster itself', podOf({ namespace: 'kube-system' }), undefined],
  ['a PersistentVolume', volumeOf({}), '/data'],
  ['a PersistentVolume with node affinity', volumeOf({ nodeAffinity: {} }), undefined],
])('the hostPath of %s that may differ between nodes', (_, object, expected) => {
  expect(unpinnedHostPathOf(object)).toBe(expected)
})
