/**
 * Describes one write of an API object in a few words, for the timeline that explains a failed test. Most writes, such
 * as routine status updates, get no description.
 */

import type { KubeObject } from '../../../../api/object.ts'
import type { ContainerStatus, Deployment, EndpointSlice, Node, Pod } from '../../../../api/types.generated.ts'
import { SERVICE_NAME_LABEL } from '../../../../api/well-known-names.ts'
import {
  allContainerStatuses,
  reportsReady,
  shortTitle,
  statusCondition,
} from '../../../../conditions/functions/objects.ts'
import type { PodTermination } from '../../../../diagnosis/outages/traffic/stages.ts'
import { counted } from '../../../../std/plural.ts'
import { terminationPhrase } from '../../../findings/checks/missing-pods.ts'
import { podFailureSummary, unschedulableSummary } from './scheduler-message.ts'

/** What a write means, for those who word it themselves. */
export type ChangeDetail =
  | PodTermination
  | { readonly type: 'created' | 'updated' | 'deleted' | 'ready' | 'not-ready' | 'unschedulable' | 'pods-refused' }
  | { readonly type: 'pod-failed' | 'pressure'; readonly reason: string }
  | { readonly type: 'container-waiting'; readonly container: string; readonly reason: string }
  | { readonly type: 'container-stopped'; readonly container: string; readonly killedFor: KillCause | undefined }
  | { readonly type: 'scaled'; readonly from: number; readonly to: number }

type KillCause = FailedProbe | 'memory'

export interface Change {
  readonly message: string
  readonly detail?: ChangeDetail
  /** Set unless the write is routine. It is the same for the same problem of different objects. */
  readonly problem?: string | undefined
}

export type FailedProbe = 'startup' | 'liveness'

/** What the written Pod does not show itself. */
export interface PodCauses {
  readonly terminationOf: (pod: Pod) => PodTermination
  /** The probe for which the kubelet stopped the container. */
  readonly failedProbeOf: (container: string) => FailedProbe | undefined
}

const STARTUP_WAIT_REASONS = [undefined, 'ContainerCreating', 'PodInitializing']

const killCauseOf = ({ name, state, lastState }: ContainerStatus, causes: PodCauses): KillCause | undefined =>
  (state?.terminated ?? lastState?.terminated)?.reason === 'OOMKilled' ? 'memory' : causes.failedProbeOf(name)

const killReason = (cause: KillCause): string =>
  cause === 'memory' ? 'it ran out of memory (OOMKilled)' : `it failed its ${cause} probe`

function containerChange(
  before: ContainerStatus | undefined,
  after: ContainerStatus,
  causes: PodCauses,
): Change | undefined {
  const { name, state, lastState, restartCount } = after
  const killedFor = killCauseOf(after, causes)
  const killed = killedFor && killReason(killedFor)
  const detail = { type: 'container-stopped', container: name, killedFor } as const
  if (restartCount > (before?.restartCount ?? 0)) {
    const cause = killed ?? (lastState?.terminated && `it exited with code ${lastState.terminated.exitCode}`)
    return { message: `container ${name} is restarted${cause ? ` because ${cause}` : ''}`, detail }
  }
  if (state?.terminated?.exitCode && !before?.state?.terminated)
    return {
      message: `container ${name} exits with code ${state.terminated.exitCode}${killed ? ` because ${killed}` : ''}`,
      detail,
    }
  const reason = state?.waiting?.reason
  const isNew = !STARTUP_WAIT_REASONS.includes(reason) && reason !== before?.state?.waiting?.reason
  if (!isNew) return undefined
  return {
    message: `container ${name} is in ${reason}`,
    detail: { type: 'container-waiting', container: name, reason: reason! },
  }
}

export function podTerminationChange(pod: Pod, termination: PodTermination): Change {
  // The scheduler has made its choice by the time of the write.
  const verb = termination.reason === 'PreemptionByScheduler' ? 'was' : 'is being'
  return {
    message: `${shortTitle(pod)} ${verb} ${terminationPhrase(termination)}`,
    problem: `terminating ${termination.reason} ${termination.actor}`,
    detail: termination,
  }
}

function schedulingFailureOf(pod: Pod): string | undefined {
  const scheduled = statusCondition(pod, 'PodScheduled')
  return scheduled?.status === 'False' ? unschedulableSummary(scheduled.message) : undefined
}

function podChange(before: Pod, after: Pod, causes: PodCauses): Change | undefined {
  const name = shortTitle(after)
  if (after.metadata.deletionTimestamp) return undefined
  if (after.spec.nodeName !== before.spec.nodeName) return { message: `${name} is scheduled to ${after.spec.nodeName}` }
  const obstacle = schedulingFailureOf(after)
  if (obstacle && obstacle !== schedulingFailureOf(before))
    return {
      message: `${name} cannot be scheduled: ${obstacle}`,
      problem: 'unschedulable',
      detail: { type: 'unschedulable' },
    }
  const { phase, reason, message } = after.status ?? {}
  if (phase === 'Failed' && reason && reason !== before.status?.reason) {
    const failure = `fails (${reason})${message ? `: ${podFailureSummary(message)}` : ''}`
    return { message: `${name} ${failure}`, problem: failure, detail: { type: 'pod-failed', reason } }
  }
  const [change] = allContainerStatuses(after).flatMap(
    (status, index) => containerChange(allContainerStatuses(before)[index], status, causes) ?? [],
  )
  if (change) return { ...change, message: `${name}: ${change.message}`, problem: change.message }
  if (reportsReady(before) === reportsReady(after)) return undefined
  if (reportsReady(after)) return { message: `${name} is Ready`, detail: { type: 'ready' } }
  return { message: `${name} is no longer Ready`, problem: 'Pod not Ready', detail: { type: 'not-ready' } }
}

const PRESSURE_CONDITIONS = ['DiskPressure', 'MemoryPressure', 'PIDPressure']

function nodeChange(before: Node, after: Node): Change | undefined {
  const name = shortTitle(after)
  if (before.spec?.unschedulable !== after.spec?.unschedulable)
    return { message: after.spec?.unschedulable ? `${name} is cordoned` : `${name} is uncordoned` }
  if (reportsReady(before) !== reportsReady(after))
    return reportsReady(after)
      ? { message: `${name} is Ready`, detail: { type: 'ready' } }
      : { message: `${name} is NotReady`, problem: 'NotReady', detail: { type: 'not-ready' } }
  const pressure = PRESSURE_CONDITIONS.find(
    (type) => statusCondition(after, type)?.status === 'True' && statusCondition(before, type)?.status !== 'True',
  )
  return pressure
    ? { message: `${name} has ${pressure}`, problem: pressure, detail: { type: 'pressure', reason: pressure } }
    : undefined
}

const readyCount = ({ endpoints }: EndpointSlice): number =>
  (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).length

function sliceChange(before: EndpointSlice, after: EndpointSlice): Change | undefined {
  const service = after.metadata.labels?.[SERVICE_NAME_LABEL]
  const count = readyCount(after)
  return count === readyCount(before)
    ? undefined
    : { message: `Service ${service} has ${counted(count, 'ready endpoint')}` }
}

function specChange(before: KubeObject, after: KubeObject): Change | undefined {
  const oldReplicas = (before as Deployment).spec?.replicas
  const newReplicas = (after as Deployment).spec?.replicas
  if (oldReplicas !== newReplicas)
    return {
      message: `${shortTitle(after)} is scaled from ${oldReplicas} to ${newReplicas}`,
      detail: { type: 'scaled', from: oldReplicas ?? 0, to: newReplicas ?? 0 },
    }
  const failure = statusCondition(after, 'ReplicaFailure')
  if (after.kind === 'ReplicaSet' && failure && !statusCondition(before, 'ReplicaFailure'))
    return {
      message: `${shortTitle(after)} cannot create Pods: ${failure.message}`,
      problem: 'ReplicaFailure',
      detail: { type: 'pods-refused' },
    }
  // A write to the status does not change the generation.
  const isUpdated = 'status' in after ? before.metadata.generation !== after.metadata.generation : true
  return isUpdated ? { message: `${shortTitle(after)} is updated`, detail: { type: 'updated' } } : undefined
}

/** Writes of these kinds only repeat what EndpointSlices and workloads show. */
const IGNORED_KINDS = ['Endpoints', 'Lease', 'ControllerRevision']

export function changeOf(
  before: KubeObject | undefined,
  after: KubeObject | undefined,
  causes: PodCauses,
): Change | undefined {
  if (IGNORED_KINDS.includes((after ?? before)!.kind)) return undefined
  if (!before) return { message: `${shortTitle(after!)} is created`, detail: { type: 'created' } }
  if (!after) return { message: `${shortTitle(before)} is deleted`, detail: { type: 'deleted' } }
  if (after.metadata.deletionTimestamp && !before.metadata.deletionTimestamp)
    return after.kind === 'Pod'
      ? podTerminationChange(after as Pod, causes.terminationOf(after as Pod))
      : { message: `${shortTitle(after)} is terminating` }
  if (after.kind === 'Pod') return podChange(before as Pod, after as Pod, causes)
  if (after.kind === 'Node') return nodeChange(before as Node, after as Node)
  if (after.kind === 'EndpointSlice') return sliceChange(before as EndpointSlice, after as EndpointSlice)
  return specChange(before, after)
}
