/** Lists what the API server, the kubelets, kube-proxy and a figure's clients did between two frames. */
import { isDeleting, type KubeObject } from '#engine/api/object.ts'
import { readyPodsIn } from '#engine/cluster/acts/endpoints.ts'
import { type Transition, transitionsSince } from '#engine/cluster/replay-steps.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { changesSince, getObject, type LoggedChange } from '#engine/etcd/store.ts'
import { LEASE_RENEW_INTERVAL, leaseRenewTime } from '#engine/node/heartbeat.ts'
import { recordFrom } from '#engine/node/kubelet/compact-pod.ts'
import type { PodRecord } from '#engine/node/kubelet/pod-record.ts'
import { PROBE_KINDS, probeKey } from '#engine/node/kubelet/prober/worker.ts'
import type { ContainerRecord } from '#engine/node/runtime/cri.ts'
import { sortedEntries } from '#engine/std/sorted.ts'
import { visitDifferences } from '#engine/std/sorted-differences.ts'
import type { Millis } from '#engine/std/time.ts'
import { slicesSeenByProxy } from '../../../pictures/timeline/effects.ts'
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

const KILLED = 137

function ofContainer(was: PodRecord, is: PodRecord, container: ContainerRecord, now: Millis): readonly Untimed[] {
  const { id, name, state, exitCode } = container
  const earlier = was.runtime.containers.find((one) => one.id === id)?.state ?? 'created'
  const stopping = was.stopping[id]
  const stage = is.stopping[id]?.stage
  const hasExited = state === 'exited' && earlier !== 'exited'
  const types: OccurrenceType[] = []
  if (earlier === 'created' && state !== 'created') types.push('started')
  if (stage !== stopping?.stage && stage === 'hook') types.push('preStop')
  if (stage !== stopping?.stage && stage === 'signalled') types.push('SIGTERM')
  if (hasExited) types.push(exitCode === KILLED && stopping && stopping.deadline <= now ? 'SIGKILL' : 'exited')
  return types.map((type) => ({ type, container: name, ...(type === 'exited' && { value: exitCode }) }))
}

/** The engine skips a probe that would pass again, so only the first success in a row counts. */
const ofProbes = (was: PodRecord, is: PodRecord, container: string): readonly Untimed[] =>
  PROBE_KINDS.flatMap((kind): readonly Untimed[] => {
    const before = was.probes[probeKey(kind, container)]
    const after = is.probes[probeKey(kind, container)]
    if (!before || !after || after.lastSucceeded === null) return []
    if (after.lastSucceeded) return before.lastSucceeded ? [] : [{ type: `${kind}Passed`, container }]
    const hasRun =
      before.lastSucceeded !== false || before.resultRun !== after.resultRun || (after.onHold && !before.onHold)
    return hasRun ? [{ type: `${kind}Failed`, container }] : []
  })

const ofPod = (was: PodRecord, is: PodRecord, now: Millis): readonly Untimed[] =>
  [
    ...is.pod.spec.containers.flatMap(({ name }) => ofProbes(was, is, name)),
    ...is.runtime.containers.flatMap((container) => ofContainer(was, is, container, now)),
  ].map((occurrence) => ({ ...occurrence, resource: 'pods', object: is.pod }))

function ofTransition({ before, fact, after }: Transition): readonly Occurrence[] {
  const found = (changesSince(storeOf(after), storeOf(before).revision) ?? []).flatMap(ofWrite)
  visitDifferences(before.machines, after.machines, (_node, earlier, later) => {
    if (!earlier || !later) return
    visitDifferences(earlier.pods, later.pods, (_uid, was, is) => {
      if (was && is) found.push(...ofPod(recordFrom(was), recordFrom(is), after.now))
    })
  })
  visitDifferences(slicesSeenByProxy(before), slicesSeenByProxy(after), (_key, was, is) => {
    const ready = readyPodsIn(is)
    const slice = { object: (is ?? was)!, value: ready.length }
    if (readyPodsIn(was).join() !== ready.join()) found.push({ type: 'rulesChanged', ...slice })
    if (readyPodsIn(was).some((pod) => !ready.includes(pod))) found.push({ type: 'ruleRemoved', ...slice })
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
