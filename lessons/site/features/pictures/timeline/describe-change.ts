/**
 * Classifies a write to an API object as an action for the timeline diagram, such as `bind` or `scale`. Heartbeats and
 * other routine writes are omitted.
 */
import { isDeleting, type KubeObject } from '#engine/api/object.ts'
import type { Deployment, EndpointSlice, Event, Node, Pod } from '#engine/api/types.generated.ts'
import type { LoggedChange } from '#engine/etcd/store.ts'
import { podView } from '../../../ui/cluster/scene.ts'
import { hasReadyCondition } from '../workloads.ts'
import type { Action, Description } from './step.ts'

const BOOKKEEPING = /^(leases\.|endpoints$|ipaddresses\.|controllerrevisions\.)/

/** The kubelet's own steps already show these states. */
const ROUTINE_STATUS = /^(Pending|ContainerCreating|PodInitializing|Running|Terminating)$/

function describePod(before: Pod, after: Pod): Description | undefined {
  if (!before.spec.nodeName && after.spec.nodeName) return { action: 'bind', detail: after.spec.nodeName }
  if (isDeleting(after)) return undefined
  const { status } = podView(after)
  if (status !== podView(before).status && !ROUTINE_STATUS.test(status)) return { action: 'podStatus', detail: status }
  if (hasReadyCondition(before) === hasReadyCondition(after)) return undefined
  return { action: hasReadyCondition(after) ? 'podReady' : 'podUnready' }
}

function describeWorkload(before: Deployment, after: Deployment): Description | undefined {
  const from = before.spec?.replicas
  const to = after.spec?.replicas
  if (from !== to) return { action: 'scale', detail: `${from} → ${to}` }
  const ready = after.status?.readyReplicas ?? 0
  if (ready === (before.status?.readyReplicas ?? 0)) return undefined
  return { action: 'readyReplicas', detail: `${ready}/${to}` }
}

const taintsOf = ({ spec }: Node): readonly string[] =>
  (spec?.taints ?? []).map(({ key, effect }) => `${key}:${effect}`)

function describeNode(before: Node, after: Node): Description | undefined {
  const isReady = hasReadyCondition(after as never)
  if (isReady !== hasReadyCondition(before as never))
    return { action: 'nodeStatus', detail: isReady ? 'Ready' : 'NotReady' }
  const added = taintsOf(after).filter((taint) => !taintsOf(before).includes(taint))
  return added.length > 0 ? { action: 'taint', detail: added.join(', ') } : undefined
}

export const readyPodsIn = (slice: KubeObject | undefined): readonly string[] =>
  ((slice as EndpointSlice | undefined)?.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready)
    .map(({ targetRef }) => `Pod ${targetRef?.namespace}/${targetRef?.name}`)

const describeSlice = (before: KubeObject, after: KubeObject): Description | undefined =>
  readyPodsIn(before).join() === readyPodsIn(after).join()
    ? undefined
    : { action: 'endpoints', detail: String(readyPodsIn(after).length) }

const DESCRIBERS: Readonly<Record<string, (before: never, after: never) => Description | undefined>> = {
  Pod: describePod,
  Deployment: describeWorkload,
  ReplicaSet: describeWorkload,
  StatefulSet: describeWorkload,
  Node: describeNode,
  EndpointSlice: describeSlice,
}

const specOf = (object: KubeObject): string => JSON.stringify((object as { readonly spec?: unknown }).spec)

export function describeChange({ resource, before, after }: LoggedChange, isByUser: boolean): Description | undefined {
  if (BOOKKEEPING.test(resource) && (!isByUser || resource.startsWith('ipaddresses.'))) return undefined
  if (!before) return { action: 'create' }
  if (!after) return { action: 'remove' }
  if (!isDeleting(before) && isDeleting(after)) return { action: 'terminate' }
  const described = DESCRIBERS[after.kind]?.(before as never, after as never)
  return described ?? (isByUser || specOf(before) !== specOf(after) ? { action: 'update' } : undefined)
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
