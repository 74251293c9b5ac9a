import { expect, test } from 'vitest'
import { titleOf } from '../../model/objects/identity.ts'
import { manifest, podSpec } from '../fixtures.ts'
import { objectsRelevantTo } from './others.ts'

const PODS = [
  manifest(
    'Pod shop/web',
    podSpec('', 'priorityClassName: system-node-critical, volumes: [{persistentVolumeClaim: {claimName: data}}]'),
  ),
  manifest('Pod kube-system/agent'),
]

test.each([
  ['Namespace shop', true],
  ['StorageClass fast', true],
  ['LimitRange shop/limits', true],
  ['LimitRange ops/limits', false],
  ['LimitRange kube-system/limits', false],
  ['Namespace kube-system', true],
  ['Namespace kube-public', false],
  ['PriorityClass system-node-critical', false],
  ['Secret shop/unused', false],
])('whether the %s is copied from the dump: %s', (title, expected) =>
  expect(objectsRelevantTo(PODS, [manifest(title)]).map(titleOf)).toEqual(expected ? [title] : []),
)

test('references are followed through the objects of the dump', () => {
  const dump = [
    manifest('PersistentVolumeClaim shop/data', 'spec: {volumeName: disk}'),
    manifest('PersistentVolume disk', 'spec: {claimRef: {kind: PersistentVolumeClaim, namespace: shop, name: data}}'),
  ]
  expect(objectsRelevantTo(PODS, dump).map(titleOf)).toEqual(dump.map(titleOf))
})
