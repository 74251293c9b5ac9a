import { expect, test } from 'vitest'
import { mentionsIn, type Part, termsOf } from './terms.ts'

const PARTS: readonly Part[] = [
  { kind: 'Pod', name: 'web A' },
  { kind: 'Node', name: 'node-1' },
  { kind: 'Service', name: 'Service web' },
  { kind: 'Client', name: 'Customers' },
  { kind: 'Client', name: 'curl (new)' },
  { kind: 'Area', name: 'Waiting for a node' },
  { kind: 'scheduler', name: 'Scheduler' },
  { kind: 'replicaset-controller', name: 'ReplicaSet controller' },
]

const wordsIn = (text: string) =>
  mentionsIn(text, PARTS.flatMap(termsOf)).map(({ start, end }) => text.slice(start, end))

test('"the controller" is not the node controller', () => {
  expect(termsOf({ kind: 'node-controller', name: 'Node controller' })).not.toContain('controller')
})

test('"you" names no part', () => {
  expect(termsOf({ kind: 'user', name: 'kubectl drain' })).toEqual(['kubectl drain'])
  expect(termsOf({ kind: 'user', name: 'You' })).toEqual([])
  expect(termsOf({ kind: 'Client', name: '你' })).toEqual([])
})

test.each([
  ['The scheduler gives Pods a node.', ['scheduler', 'Pods', 'node']],
  ['Nodes serve a customer.', ['Nodes', 'customer']],
  ['调度器为 Pod 选择节点，控制器只清点。', ['调度器', 'Pod', '节点', '控制器']],
  ['The ReplicaSet controller is a controller.', ['ReplicaSet controller', 'controller']],
  ['The node controller and the kubelet are not drawn.', []],
  ['节点控制器', []],
  ['A managed service is no Service.', ['Service']],
  ['A PodDisruptionBudget, node-1, per-Pod, an Area', []],
  ['Run curl (new).', ['curl (new)']],
])('%s mentions %j', (text, expected) => {
  expect(wordsIn(text)).toEqual(expected)
})
