/** Lists what happened between two frames, under the names that a diagram's `on` uses. engine/cluster/acts finds what the nodes did. */
import { isDeleting, type KubeObject } from '#engine/api/object.ts'
import {
  type ContainerChange,
  containerChanges,
  probeChanges,
  type RecordChange,
  recordChangesIn,
} from '#engine/cluster/acts/container-changes.ts'
import { endpointChanges, readyPodsIn, slicesSeenByProxy } from '#engine/cluster/acts/endpoints.ts'
import { type Transition, transitionsSince } from '#engine/cluster/replay-steps.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { changesSince, getObject, type LoggedChange } from '#engine/etcd/store.ts'
import { LEASE_RENEW_INTERVAL, leaseRenewTime } from '#engine/node/heartbeat.ts'
import { sortedEntries } from '#engine/std/sorted.ts'
import { visitDifferences } from '#engine/std/sorted-differences.ts'
import type { Millis } from '#engine/std/time.ts'
import type { OccurrenceType } from '../../file/sequence-and-loop-schema.ts'
import { isFailure, isSuccess } from '../../run/requests.ts'
import type { FigureRun } from '../../run/state.ts'

export interface Occurrence {
  readonly type: OccurrenceType
  readonly at: Millis
  /** Whether a command in the figure's terminal did it. */
  readonly isByReader?: boolean
  readonly resource?: string
  readonly object?: KubeObject
  /** The object before a change. */
  readonly before?: KubeObject
  readonly container?: string
  readonly client?: string
  /** An exit code, a response or a number of endpoints. */
  readonly value?: string | number
}

type Untimed = Omit<Occurrence, 'at'>

/** An object is `deleted` when its deletion begins, and `removed` when it ends. */
function ofWrite({ resource, before, after }: LoggedChange): readonly Untimed[] {
  if (!before) return [{ type: 'created', resource, object: after! }]
  const write: Untimed = after
    ? { type: 'changed', resource, object: after, before }
    : { type: 'removed', resource, object: before }
  const beginsDeletion = !isDeleting(before) && (!after || isDeleting(after))
  return beginsDeletion ? [{ type: 'deleted', resource, object: before }, write] : [write]
}

const CONTAINER_OCCURRENCES: Readonly<Record<ContainerChange['type'], OccurrenceType>> = {
  start: 'started',
  'pre-stop': 'preStop',
  sigterm: 'SIGTERM',
  sigkill: 'SIGKILL',
  exit: 'exited',
}

function ofPod({ before, after }: RecordChange, now: Millis): readonly Untimed[] {
  if (!before) return []
  const ofProbes = probeChanges(before, after).map(
    ({ container, probe, hasPassed }): Untimed => ({ type: `${probe}${hasPassed ? 'Passed' : 'Failed'}`, container }),
  )
  const ofContainers = containerChanges(before, after, now).map(
    ({ type, container }): Untimed => ({
      type: CONTAINER_OCCURRENCES[type],
      container: container.name,
      ...(type === 'exit' && { value: container.exitCode }),
    }),
  )
  return [...ofProbes, ...ofContainers].map((occurrence) => ({ ...occurrence, resource: 'pods', object: after.pod }))
}

function ofTransition(transition: Transition): readonly Occurrence[] {
  const { before, fact, after } = transition
  const found = [
    ...(changesSince(storeOf(after), storeOf(before).revision) ?? []).flatMap(ofWrite),
    ...recordChangesIn(transition).flatMap((change) => ofPod(change, after.now)),
  ]
  visitDifferences(slicesSeenByProxy(before), slicesSeenByProxy(after), (_key, earlier, later) => {
    const { added, removed } = endpointChanges(earlier, later)
    const slice = { object: (later ?? earlier)!, value: readyPodsIn(later).length }
    if (added.length + removed.length > 0) found.push({ type: 'rulesChanged', ...slice })
    if (removed.length > 0) found.push({ type: 'ruleRemoved', ...slice })
  })
  return found.map((occurrence) => ({ ...occurrence, at: after.now, isByReader: 'terminal' in fact }))
}

/** The engine computes the renewals of a node's Lease instead of writing them, so no transition shows them. */
function heartbeatsSince(since: Millis, world: World): readonly Occurrence[] {
  const found: Occurrence[] = []
  for (const [name, machine] of sortedEntries(world.machines)) {
    const object = getObject(storeOf(world), 'nodes', name) as KubeObject | undefined
    if (!object) continue
    const first = Math.max(since + 1, machine.kubelet.startedAt)
    for (let at = leaseRenewTime(machine, world.now) ?? since; at >= first; at -= LEASE_RENEW_INTERVAL)
      found.push({ type: 'heartbeat', at, resource: 'nodes', object })
  }
  return found
}

/** Oldest first. The time since the previous frame is replayed, because a frame is too coarse to order a race. */
export function occurrencesIn({ figure, history, picture, requests, clients }: FigureRun): readonly Occurrence[] {
  const ofClients = requests
    .filter((request) => isFailure(request) || isSuccess(request))
    .map(
      (request): Occurrence => ({
        type: isFailure(request) ? 'failed' : 'served',
        at: history.world.now,
        client: figure.clients[request.client]!.name,
        value: clients[request.client]!.response,
      }),
    )
  if (!picture) return ofClients
  const replayed = [...transitionsSince(picture.world, history)].flatMap(ofTransition)
  return [...replayed, ...heartbeatsSince(picture.world.now, history.world), ...ofClients].sort((a, b) => a.at - b.at)
}
