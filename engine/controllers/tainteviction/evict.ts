/**
 * Schedules, performs or cancels the eviction of a Pod on a node with NoExecute taints.
 *
 * Upstream: pkg/controller/tainteviction/taint_eviction.go
 */
import { type Key, keyOf, nameOf, namespaceOf } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import type { Command, View } from '../../client/controller.ts'
import type { Node, Taint } from '../../kinds/core/node/node.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { tolerates } from '../../scheduler/tolerations.ts'
import { type Millis, seconds, timestamp } from '../../std/time.ts'
import { patchStatus, record, remove } from '../requests.ts'

const NO_TAINTS: readonly Taint[] = []

export const noExecuteTaints = (node: Node | undefined): readonly Taint[] =>
  node?.spec?.taints?.filter(({ effect }) => effect === 'NoExecute') ?? NO_TAINTS

/** Zero if a taint is not tolerated. Undefined if all are tolerated indefinitely. */
export function minTolerationTime(pod: Pod, taints: readonly Taint[]): Millis | undefined {
  let shortest: Millis | undefined
  for (const taint of taints) {
    const toleration = pod.spec.tolerations?.find((one) => tolerates(one, taint))
    if (!toleration) return 0
    if (toleration.tolerationSeconds === undefined) continue
    shortest = Math.min(Math.max(0, seconds(toleration.tolerationSeconds)), shortest ?? Number.POSITIVE_INFINITY)
  }
  return shortest
}

/** A scheduled or completed eviction. */
export interface TimedEviction {
  readonly uid: string
  readonly since: Millis
  readonly evictAt: Millis
  readonly isEvicted?: true
}

const event = (pod: Pod, verb: string): Command =>
  record(pod, 'Normal', 'TaintManagerEviction', `${verb} deletion of Pod ${keyOf(pod)}`)

const cancelEviction = (pod: Pod, eviction: TimedEviction | undefined): readonly Command[] =>
  eviction && !eviction.isEvicted ? [{ kind: 'saveState', value: undefined }, event(pod, 'Cancelling')] : []

const REASON = 'DeletionByTaintManager'

/** Sets the DisruptionTarget condition. */
function addDisruptionCondition(pod: Pod, now: Millis): readonly Command[] {
  const existing = conditionOf(pod, 'DisruptionTarget')
  const isTarget = existing?.status === 'True'
  if (isTarget && existing.reason === REASON) return []
  const { uid, generation } = pod.metadata
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: REASON,
    message: 'Taint manager: deleting due to NoExecute taint',
    lastProbeTime: null,
    lastTransitionTime: isTarget ? existing.lastTransitionTime : timestamp(now),
    ...(generation !== undefined && { observedGeneration: generation }),
  }
  const types = [...(pod.status?.conditions ?? []).map(({ type }) => ({ type })), { type: 'DisruptionTarget' }]
  const order = types.length > 1 && !existing ? { '$setElementOrder/conditions': types } : {}
  return [patchStatus('pods', pod, 'strategic', { metadata: { uid }, status: { ...order, conditions: [condition] } })]
}

function evict(pod: Pod, eviction: TimedEviction, now: Millis): readonly Command[] {
  const marking = record(pod, 'Normal', 'TaintManagerEviction', `Marking for deletion Pod ${keyOf(pod)}`)
  return [
    { kind: 'saveState', value: { ...eviction, isEvicted: true } },
    marking,
    ...addDisruptionCondition(pod, now),
    remove('pods', pod),
  ]
}

function scheduleEviction(
  pod: Pod,
  wait: Millis,
  eviction: TimedEviction | undefined,
  now: Millis,
): readonly Command[] {
  const since = eviction?.since ?? now
  const next: TimedEviction = { uid: pod.metadata.uid, since, evictAt: since + wait }
  if (wait === 0) return [...cancelEviction(pod, eviction), ...evict(pod, next, now)]
  if (next.evictAt <= now) return evict(pod, next, now)
  const saveState: readonly Command[] = eviction?.evictAt === next.evictAt ? [] : [{ kind: 'saveState', value: next }]
  return [...saveState, { kind: 'requeueAfter', after: next.evictAt - now }]
}

function forgetDeletedPod(key: Key, eviction: TimedEviction): readonly Command[] {
  if (eviction.isEvicted) return [{ kind: 'saveState', value: undefined }]
  const metadata = { namespace: namespaceOf(key), name: nameOf(key), uid: eviction.uid }
  return cancelEviction({ apiVersion: 'v1', kind: 'Pod', metadata } as Pod, eviction)
}

export function processPodOnNode(view: View, key: Key, savedState: unknown): readonly Command[] {
  const pod = view.get<Pod>('pods', key)
  const eviction = savedState as TimedEviction | undefined
  if (eviction && eviction.uid !== pod?.metadata.uid)
    return [...forgetDeletedPod(key, eviction), ...processPodOnNode(view, key, undefined)]
  if (!pod) return []
  if (eviction?.isEvicted) return []
  const taints = noExecuteTaints(view.get<Node>('nodes', pod.spec.nodeName ?? ''))
  const wait = taints.length > 0 ? minTolerationTime(pod, taints) : undefined
  return wait === undefined ? cancelEviction(pod, eviction) : scheduleEviction(pod, wait, eviction, view.now)
}
