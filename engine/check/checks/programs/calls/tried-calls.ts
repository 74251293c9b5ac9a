/**
 * Chooses which calls a Check tries, among those whose addresses the containers have in their configuration, such as `DB_HOST=db:5432`.
 *
 * A call that a NetworkPolicy or a wrong port blocks is tried, because every request fails if the program does make it. A call that would
 * fail only in the simulation, such as one to a Service whose Pods are not in the files, is not.
 */

import type { Service } from '../../../../api/types.generated.ts'
import { isOutsideName, readyEndpoints, serviceNamed } from '../../../../cluster/traffic/routes/host-names.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import { dnsDenialOf } from '../../../deploy/calls/policies.ts'
import { isBatchWorkload } from '../../../model/objects/workload.ts'
import type { Member } from './members.ts'
import { type Application, type NamedCall, namedCallsOf } from './named-calls.ts'
import { statedRequestPaths } from './request-paths.ts'
import { type WorkingCall, workingCallsOf } from './working-calls.ts'

export interface TriedCall extends WorkingCall {
  /** Its program needs it to finish, and the manifests show that it fails. */
  readonly preventsCompletion?: boolean
}

export interface InferredCalls {
  readonly tried: readonly TriedCall[]
  /** Every call that a container names, whether it is tried or not. */
  readonly named: readonly NamedCall[]
  /** The calls to hosts that nothing in the cluster provides. */
  readonly unresolved: readonly TriedCall[]
}

/** A call whose protocol is unknown only opens a connection. */
const asConnection = (call: NamedCall): TriedCall => ({ ...call, url: `${call.host}:${call.port}` })

/**
 * Whether the call goes to a port that its Service does not have. A headless Service does not limit the ports of its
 * Pods.
 */
function namesMissingPort({ world }: Application, { from, host, port }: NamedCall): boolean {
  const { selector, clusterIP, ports = [] } = serviceNamed(world, from.namespace, host)?.service.spec ?? {}
  return selector !== undefined && (clusterIP ?? 'None') !== 'None' && !ports.some((one) => one.port === port)
}

/** Whether the manifests have the workloads behind the Service, and give them no replica. */
function isScaledToZero({ index }: Application, { metadata, spec }: Service): boolean {
  const workloads = spec.selector ? index.selected(metadata.namespace!, { matchLabels: spec.selector }) : []
  return (
    workloads.length > 0 && workloads.every(({ manifest }) => jsonAtPath(manifest.object, 'spec', 'replicas') === 0)
  )
}

/** A policy of Calico or Cilium may allow what a NetworkPolicy denies. */
const mayBeAllowedElsewhere = ({ index }: Application, { from, callees }: NamedCall): boolean =>
  [from, ...callees].some(({ namespace }) => index.hasThirdPartyPolicies(namespace))

/** The calls that servers make for each request: those that work, and those that would fail in a real cluster too. */
function callsForRequests(application: Application, named: readonly NamedCall[]): readonly TriedCall[] {
  const { calls, failing } = workingCallsOf(application, named)
  const blocked = failing
    .filter(
      (call) =>
        call.callees.length > 0 || isOutsideName(application.world, call.host) || namesMissingPort(application, call),
    )
    .filter((call) => !mayBeAllowedElsewhere(application, call))
  return [...calls, ...blocked.map(asConnection)]
}

/**
 * Returns the calls of Jobs and init containers that are tried. They go to a Service of the cluster that has a ready Pod, or that the
 * manifests show to be wrong, because it lacks the port or has no replicas.
 * @param all The calls of every container.
 */
function callsOfTasks(
  application: Application,
  named: readonly NamedCall[],
  all: readonly NamedCall[],
): readonly TriedCall[] {
  const { world, index } = application
  const callers = new Set(all.map(({ from }) => from.workload))
  return named.flatMap((call) => {
    const { from, host, callees, bulkSource, isDenied = false } = call
    const service = serviceNamed(world, from.namespace, host)
    if (!service || mayBeAllowedElsewhere(application, call)) return []
    // `bulkSource` means that the container loads a whole ConfigMap or Secret, and may not use this address. Workloads that share one do
    // not all wait for each other. A callee that itself calls nothing, though, is probably a database, for which they may wait.
    if (bulkSource && !isDenied && callees.some(({ workload }) => callers.has(workload))) return []
    const isMisdirected = namesMissingPort(application, call) || isScaledToZero(application, service.service)
    const isServed = callees.length > 0 && readyEndpoints(world, service).length > 0
    if (!isServed && !isMisdirected) return []
    const preventsCompletion = isDenied || isMisdirected || dnsDenialOf(from.owner, [index]) !== undefined
    return { ...asConnection(call), preventsCompletion }
  })
}

/**
 * Infers the calls of each container whose image rule does not state them. Calls that only send telemetry are left out, because nothing
 * waits for them. A `Member` is one container of a workload.
 * @param initMembers The init containers that run to completion (`initMembersOf`).
 */
export function inferredCallsOf(application: Application, initMembers: readonly Member[]): InferredCalls {
  const finishes = (member: Member): boolean =>
    initMembers.includes(member) || (isBatchWorkload(member.owner) && member.spec.restartPolicy !== 'Always')
  const isUndescribed = (member: Member): boolean =>
    finishes(member) ? member.rule?.needs === undefined : statedRequestPaths(member).length === 0
  const found = [...application.members, ...initMembers]
    .filter(isUndescribed)
    .map((member) => namedCallsOf(application, member))
  const isAwaited = ({ isTelemetry }: NamedCall): boolean => !isTelemetry
  const named = found.flatMap(({ calls, deniedInBulk }) => [...calls, ...deniedInBulk]).filter(isAwaited)
  const unresolved = found.flatMap((one) => one.unresolved).filter(isAwaited)
  const ofServers = named.filter(({ from }) => !finishes(from))
  const ofFinishing = named.filter(({ from }) => finishes(from))
  return {
    tried: [...callsForRequests(application, ofServers), ...callsOfTasks(application, ofFinishing, named)],
    named: [...named, ...unresolved],
    unresolved: unresolved.map(asConnection),
  }
}
