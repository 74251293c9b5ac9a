/**
 * Classifies a write to an API object as an action for the timeline diagram, such as `bind` or `scale`. engine/cluster/acts says what a
 * write means. The timeline adds the reports of a status, which are no acts, but which cause the next step.
 */
import { isDeleting, type KubeObject } from '#engine/api/object.ts'
import type { Deployment, Event, Node, Pod } from '#engine/api/types.generated.ts'
import type { Action as ActAction, Actor } from '#engine/cluster/acts/act.ts'
import { readyPodsIn } from '#engine/cluster/acts/endpoints.ts'
import { actsOfWrite } from '#engine/cluster/acts/writes.ts'
import type { LoggedChange, Store } from '#engine/etcd/store.ts'
import { podView } from '../../../ui/cluster/scene.ts'
import type { Action, Description } from './step.ts'

/** Kubernetes keeps these for itself, unless the user writes one. */
const BOOKKEEPING = /^(leases\.|endpoints$|controllerrevisions\.)/

/** The kubelet's own steps already show these states. */
const ROUTINE_STATUS = /^(Pending|ContainerCreating|PodInitializing|Running|Terminating)$/

function describePodStatus(before: KubeObject, after: KubeObject): Description | undefined {
  if (after.kind !== 'Pod' || isDeleting(after)) return undefined
  const { status } = podView(after as Pod)
  const isNews = status !== podView(before as Pod).status && !ROUTINE_STATUS.test(status)
  return isNews ? { action: 'podStatus', detail: status } : undefined
}

function describeAct(action: ActAction | undefined, object: KubeObject): Description | undefined {
  switch (action?.type) {
    case 'bind':
      return { action: 'bind', detail: action.node }
    case 'scale':
      return { action: 'scale', detail: `${action.from} → ${action.to}` }
    case 'mark-ready':
      return object.kind === 'Node' ? { action: 'nodeStatus', detail: 'Ready' } : { action: 'podReady' }
    case 'mark-not-ready':
    case 'mark-silent':
      return object.kind === 'Node' ? { action: 'nodeStatus', detail: 'NotReady' } : { action: 'podUnready' }
    case 'list-endpoint':
    case 'unlist-endpoint':
      return { action: 'endpoints', detail: String(readyPodsIn(object).length) }
    default:
      return undefined
  }
}

function describeReadyReplicas(before: Deployment, after: Deployment): Description | undefined {
  const ready = after.status?.readyReplicas ?? 0
  if (ready === (before.status?.readyReplicas ?? 0)) return undefined
  return { action: 'readyReplicas', detail: `${ready}/${after.spec?.replicas}` }
}

const taintsOf = ({ spec }: Node): readonly string[] =>
  (spec?.taints ?? []).map(({ key, effect }) => `${key}:${effect}`)

function describeTaints(before: Node, after: Node): Description | undefined {
  const earlier = taintsOf(before)
  const later = taintsOf(after)
  const added = later.filter((taint) => !earlier.includes(taint))
  if (added.length > 0) return { action: 'taint', detail: added.join(', ') }
  return later.length < earlier.length ? { action: 'update' } : undefined
}

const REPORTS: Readonly<Record<string, (before: never, after: never) => Description | undefined>> = {
  Deployment: describeReadyReplicas,
  ReplicaSet: describeReadyReplicas,
  StatefulSet: describeReadyReplicas,
  Node: describeTaints,
}

/** `store` is the store before the write. */
export function describeChange(change: LoggedChange, actor: Actor, store: Store): Description | undefined {
  const { resource, before, after } = change
  const isByUser = actor.role === 'user'
  if (resource.startsWith('ipaddresses.') || (BOOKKEEPING.test(resource) && !isByUser)) return undefined
  if (!before) return { action: 'create' }
  if (!after) return { action: 'remove' }
  if (!isDeleting(before) && isDeleting(after)) return { action: 'terminate' }
  const action = actsOfWrite(change, actor, store)[0]?.action
  const described =
    describePodStatus(before, after) ??
    describeAct(action, after) ??
    REPORTS[after.kind]?.(before as never, after as never)
  return described ?? (isByUser || action?.type === 'update' ? { action: 'update' } : undefined)
}

const KUBELET_ACTIONS: Readonly<Record<string, Action>> = { Pulling: 'pull', Started: 'start', Killing: 'kill' }

/** An Event is the only trace of what happens inside a kubelet, and of a failed attempt. Repeated warnings are omitted. */
export function describeEvent(
  { type, reason = '', message = '', involvedObject }: Event,
  isRepeat: boolean,
): Description | undefined {
  if (type === 'Warning') return isRepeat ? undefined : { action: 'warning', detail: `${reason}: ${message}` }
  const action = involvedObject.kind === 'Pod' ? KUBELET_ACTIONS[reason] : undefined
  const detail = action === 'pull' ? /"(.*)"/.exec(message)?.[1] : /\{(.*)\}/.exec(involvedObject.fieldPath ?? '')?.[1]
  return action && { action, detail: detail ?? '' }
}
