/**
 * Schedules, performs or cancels the eviction of a Pod on a node with NoExecute taints.
 *
 * Upstream: pkg/controller/tainteviction/taint_eviction.go
 */
import { type Key, keyOf } from '../../api/object.ts'
import type { Command, View } from '../../client/controller.ts'
import type { Node, Taint } from '../../kinds/core/node/node.ts'
import { conditionOf, type Pod } from '../../kinds/core/pod/pod-state.ts'
import { tolerates } from '../../scheduler/tolerating.ts'
import { type Millis, seconds, timestamp } from '../../std/time.ts'
import { patchStatus, record, remove } from '../ask.ts'

const NO_TAINTS: readonly Taint[] = []

export const evicting = (node: Node | undefined): readonly Taint[] =>
  node?.spec?.taints?.filter(({ effect }) => effect === 'NoExecute') ?? NO_TAINTS

/** Zero if a taint is not tolerated. Undefined if all are tolerated indefinitely. */
function patience(pod: Pod, taints: readonly Taint[]): Millis | undefined {
  let least: Millis | undefined
  for (const taint of taints) {
    const toleration = pod.spec.tolerations?.find((one) => tolerates(one, taint))
    if (!toleration) return 0
    if (toleration.tolerationSeconds === undefined) continue
    least = Math.min(Math.max(0, seconds(toleration.tolerationSeconds)), least ?? Number.POSITIVE_INFINITY)
  }
  return least
}

/** A scheduled or completed eviction. */
interface Planned {
  readonly uid: string
  readonly since: Millis
  readonly due: Millis
  readonly done?: true
}

const event = (pod: Pod, what: string): Command =>
  record(pod, 'Normal', 'TaintManagerEviction', `${what} deletion of Pod ${keyOf(pod)}`)

const cancelled = (pod: Pod, planned: Planned | undefined): readonly Command[] =>
  planned && !planned.done ? [{ do: 'remember', value: undefined }, event(pod, 'Cancelling')] : []

/** Adds the DisruptionTarget condition. */
function tellPod(pod: Pod, now: Millis): readonly Command[] {
  if (conditionOf(pod, 'DisruptionTarget')?.status === 'True') return []
  const { uid, generation } = pod.metadata
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'DeletionByTaintManager',
    message: 'Taint manager: deleting due to NoExecute taint',
    lastProbeTime: null,
    lastTransitionTime: timestamp(now),
    ...(generation !== undefined && { observedGeneration: generation }),
  }
  const types = [...(pod.status?.conditions ?? []).map(({ type }) => ({ type })), { type: 'DisruptionTarget' }]
  const order = types.length > 1 ? { '$setElementOrder/conditions': types } : {}
  return [patchStatus('pods', pod, 'strategic', { metadata: { uid }, status: { ...order, conditions: [condition] } })]
}

function evict(pod: Pod, planned: Planned, now: Millis): readonly Command[] {
  const marking = record(pod, 'Normal', 'TaintManagerEviction', `Marking for deletion Pod ${keyOf(pod)}`)
  return [{ do: 'remember', value: { ...planned, done: true } }, marking, ...tellPod(pod, now), remove('pods', pod)]
}

function plan(pod: Pod, wait: Millis, planned: Planned | undefined, now: Millis): readonly Command[] {
  const since = planned?.since ?? now
  const next: Planned = { uid: pod.metadata.uid, since, due: since + wait }
  if (wait === 0) return [...cancelled(pod, planned), ...evict(pod, next, now)]
  if (next.due <= now) return evict(pod, next, now)
  const remembering: readonly Command[] = planned?.due === next.due ? [] : [{ do: 'remember', value: next }]
  return [...remembering, { do: 'lookAgain', after: next.due - now }]
}

export function driveAway(view: View, key: Key, memory: unknown): readonly Command[] {
  const pod = view.get<Pod>('pods', key)
  const known = memory as Planned | undefined
  if (!pod) return known ? [{ do: 'remember', value: undefined }] : []
  const planned = known?.uid === pod.metadata.uid ? known : undefined
  if (planned?.done) return []
  const taints = evicting(view.get<Node>('nodes', pod.spec.nodeName ?? ''))
  const wait = taints.length > 0 ? patience(pod, taints) : undefined
  return wait === undefined ? cancelled(pod, planned) : plan(pod, wait, planned, view.now)
}
