import { expect, test } from 'vitest'
import type { KubeObject } from '../../../api/object.ts'
import { REGION_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'
import { deleteSorted, setSorted, sortedFrom } from '../../../std/sorted.ts'
import { clusterTopologyOf } from './topology.ts'

const node = (name: string, labels: Record<string, string> = {}): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, uid: name, resourceVersion: '1', creationTimestamp: '', labels },
})

const WEST = { [ZONE_LABEL]: 'west-1a', [REGION_LABEL]: 'west-1' }

const nodes = sortedFrom([
  ['one', node('one', WEST)],
  ['two', node('two')],
])

test('reflects the nodes passed in, regardless of earlier calls', () => {
  expect([...clusterTopologyOf(deleteSorted(nodes, 'one')).ofNodes.keys()]).toEqual(['two'])
  expect(clusterTopologyOf(nodes).ofNodes.get('one')).toEqual({ zone: 'west-1a', region: 'west-1' })
  expect(clusterTopologyOf(setSorted(nodes, 'one', node('one'))).ofNodes.get('one')).toEqual({})
})

test('returns the same object until a node is added, removed or changes zone', () => {
  const before = clusterTopologyOf(nodes)
  expect(clusterTopologyOf(setSorted(nodes, 'one', node('one', { ...WEST, disk: 'fast' })))).toBe(before)
  const moved = clusterTopologyOf(setSorted(nodes, 'two', node('two', WEST)))
  expect(moved).not.toBe(before)
  expect(clusterTopologyOf(deleteSorted(nodes, 'two'))).not.toBe(moved)
})

test('a result does not change when the topology of another world is computed', () => {
  const first = clusterTopologyOf(nodes)
  clusterTopologyOf(deleteSorted(nodes, 'one'))
  expect(first.ofNodes.get('one')).toEqual({ zone: 'west-1a', region: 'west-1' })
})
