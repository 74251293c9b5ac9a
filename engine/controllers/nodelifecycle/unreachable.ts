/**
 * Handles a node whose heartbeats have stopped: sets its conditions to Unknown, marks its Pods not ready, and records
 * NodeNotReady Events.
 *
 * Upstream: pkg/controller/nodelifecycle/node_lifecycle_controller.go, pkg/controller/util/node/controller_utils.go
 */

import type { Pod, PodCondition } from '../../api/types.generated.ts'
import type { Command, View } from '../../client/controller.ts'
import { isNodeReady, type Node, type NodeCondition } from '../../kinds/core/node/node.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import { record, updateStatus } from '../requests.ts'

const WATCHED_CONDITIONS = ['MemoryPressure', 'DiskPressure', 'PIDPressure', 'Ready']

function unknownCondition(old: NodeCondition | undefined, type: string, node: Node, now: Millis): NodeCondition {
  if (!old) {
    const message = 'Kubelet never posted node status.'
    const lastHeartbeatTime = node.metadata.creationTimestamp
    return {
      type,
      status: 'Unknown',
      reason: 'NodeStatusNeverUpdated',
      message,
      lastHeartbeatTime,
      lastTransitionTime: timestamp(now),
    }
  }
  if (old.status === 'Unknown') return old
  const message = 'Kubelet stopped posting node status.'
  return { ...old, status: 'Unknown', reason: 'NodeStatusUnknown', message, lastTransitionTime: timestamp(now) }
}

function withUnknownConditions(node: Node, now: Millis): Node {
  const old = node.status?.conditions ?? []
  const existing = old.map((condition) =>
    WATCHED_CONDITIONS.includes(condition.type) ? unknownCondition(condition, condition.type, node, now) : condition,
  )
  const missing = WATCHED_CONDITIONS.filter((type) => !old.some((condition) => condition.type === type))
  const conditions = [...existing, ...missing.map((type) => unknownCondition(undefined, type, node, now))]
  return { ...node, status: { ...node.status, conditions } }
}

function withReadyFalse(pod: Pod, now: Millis): Pod {
  const conditions = (pod.status?.conditions ?? []).map(
    (condition): PodCondition =>
      condition.type === 'Ready' ? { ...condition, status: 'False', lastTransitionTime: timestamp(now) } : condition,
  )
  return { ...pod, status: { ...pod.status, conditions } }
}

function markPodsNotReady(view: View, name: string): readonly Command[] {
  return view.byIndex<Pod>('pods', 'node', name).flatMap((pod): readonly Command[] => {
    if (conditionOf(pod, 'Ready')?.status !== 'True') return []
    return [
      { ...updateStatus('pods', withReadyFalse(pod, view.now)), batch: 0, ignoredErrors: ['NotFound', 'Conflict'] },
    ]
  })
}

const podEvents = (view: View, name: string): readonly Command[] =>
  view
    .byIndex<Pod>('pods', 'node', name)
    .filter((pod) => conditionOf(pod, 'Ready')?.status === 'True')
    .map((pod) => record(pod, 'Warning', 'NodeNotReady', 'Node is not ready'))

function handleNotReady(view: View, node: Node): readonly Command[] {
  const { name } = node.metadata
  const message = `Node ${name} status is now: NodeNotReady`
  return [record(node, 'Normal', 'NodeNotReady', message), ...markPodsNotReady(view, name), ...podEvents(view, name)]
}

export function markNodeUnreachable(view: View, node: Node): readonly Command[] {
  const wasReady = isNodeReady(node)
  return [updateStatus('nodes', withUnknownConditions(node, view.now)), ...(wasReady ? handleNotReady(view, node) : [])]
}
