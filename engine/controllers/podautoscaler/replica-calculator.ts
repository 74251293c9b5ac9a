/**
 * Computes the desired replicas for one metric, from the ratio of its value to the target. Unready Pods and Pods
 * without metrics are counted conservatively, which dampens the change.
 *
 * Upstream: pkg/controller/podautoscaler/replica_calculator.go
 */

import { isDeleting } from '../../api/object.ts'
import type { Container, Pod } from '../../api/types.generated.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { getOwn } from '../../std/own.ts'
import { milliValueOfQuantity, quantityOf } from '../../std/quantity.ts'
import { instantOf, type Millis, minutes, seconds } from '../../std/time.ts'
import { type ErrorMessage, isErrorMessage, type Sample, type Samples } from './metrics-client.ts'

/** The tolerated deviation from the target, in each direction. */
export interface Tolerances {
  readonly up: number
  readonly down: number
}

export interface Proposal {
  readonly replicas: number
  /** The measured value in milli-units, per Pod or in total. */
  readonly milli: number
  /** Utilization, as a percentage of requests. */
  readonly percent?: number
}

/** The inputs that do not depend on the metric. */
export interface ReplicaInputs {
  readonly now: Millis
  readonly pods: readonly Pod[]
  /** `spec.replicas` of the target. `current` is its `status.replicas`. */
  readonly specReplicas: number
  readonly current: number
  readonly tolerances: Tolerances
}

/** `--horizontal-pod-autoscaler-cpu-initialization-period`. */
const CPU_INITIALIZATION = minutes(5)
/** A Pod that became unready within this time of starting is treated as never ready. */
const INITIAL_READINESS_DELAY = seconds(30)

const isWithinTolerance = (ratio: number, { up, down }: Tolerances): boolean => ratio >= 1 - down && ratio <= 1 + up

/** Whether the Pod's CPU sample is ignored because the Pod is still starting. */
function isStarting(pod: Pod, { at, window }: Sample, now: Millis): boolean {
  const ready = conditionOf(pod, 'Ready')
  const started = instantOf(pod.status?.startTime ?? '')
  if (!ready || started === undefined) return true
  const since = instantOf(ready.lastTransitionTime ?? '') ?? 0
  const isUnready = ready.status === 'False'
  if (started + CPU_INITIALIZATION > now) return isUnready || at < since + window
  return isUnready && started + INITIAL_READINESS_DELAY > since
}

interface PodGroups {
  /** The number of Pods whose samples count. */
  readonly ready: number
  readonly measured: Map<string, number>
  readonly unready: readonly string[]
  readonly missing: readonly string[]
}

function groupPods(pods: readonly Pod[], samples: Samples, isCpu: boolean, now: Millis): PodGroups {
  const measured = new Map([...samples].map(([name, { milli }]) => [name, milli]))
  const unready: string[] = []
  const missing: string[] = []
  let ready = 0
  for (const pod of pods) {
    const { name } = pod.metadata
    const sample = samples.get(name)
    if (isDeleting(pod) || pod.status?.phase === 'Failed') measured.delete(name)
    else if (pod.status?.phase === 'Pending' || (sample && isCpu && isStarting(pod, sample, now))) {
      measured.delete(name)
      unready.push(name)
    } else if (sample) ready++
    else missing.push(name)
  }
  return { ready, measured, unready, missing }
}

/** The measured value and its ratio to the target. */
interface UsageRatio {
  readonly ratio: number
  readonly milli: number
  readonly percent?: number
}

type Measure = (measured: ReadonlyMap<string, number>) => UsageRatio | ErrorMessage

const NO_READY_PODS = 'did not receive metrics for targeted pods (pods might be unready)'
const NO_PODS = 'no pods returned by selector while calculating replica count'

/**
 * Pods without metrics get the fallback value when scaling down. They and unready Pods count as zero when scaling up.
 */
function withFallbackValues(
  { measured, unready, missing }: PodGroups,
  ratio: number,
  fallbackFor: (name: string) => number,
) {
  const filled = new Map(measured)
  if (ratio !== 1) for (const name of missing) filled.set(name, ratio < 1 ? fallbackFor(name) : 0)
  if (ratio > 1) for (const name of unready) filled.set(name, 0)
  return filled
}

function calculateReplicas(
  { specReplicas, tolerances }: ReplicaInputs,
  groups: PodGroups,
  measure: Measure,
  fallbackFor: (name: string) => number,
): Proposal | ErrorMessage {
  const usage = measure(groups.measured)
  if (isErrorMessage(usage)) return usage
  const { ratio, ...values } = usage
  const unchanged: Proposal = { ...values, replicas: specReplicas }
  const isComplete = groups.missing.length === 0 && (groups.unready.length === 0 || ratio <= 1)
  if (isComplete)
    return isWithinTolerance(ratio, tolerances) ? unchanged : { ...values, replicas: Math.ceil(ratio * groups.ready) }
  const filled = withFallbackValues(groups, ratio, fallbackFor)
  const adjusted = measure(filled)
  if (isErrorMessage(adjusted)) return adjusted
  const reversesDirection = (ratio < 1 && adjusted.ratio > 1) || (ratio > 1 && adjusted.ratio < 1)
  if (reversesDirection || isWithinTolerance(adjusted.ratio, tolerances)) return unchanged
  const replicas = Math.ceil(adjusted.ratio * filled.size)
  const isWrongDirection = adjusted.ratio < 1 ? replicas > specReplicas : replicas < specReplicas
  return isWrongDirection ? unchanged : { ...values, replicas }
}

const sum = (amounts: Iterable<number>): number => [...amounts].reduce((total, amount) => total + amount, 0)

/** An AverageValue target for a per-Pod metric. */
export function getMetricReplicas(
  inputs: ReplicaInputs,
  samples: Samples,
  target: number,
  isCpu = false,
): Proposal | ErrorMessage {
  if (inputs.pods.length === 0) return NO_PODS
  const groups = groupPods(inputs.pods, samples, isCpu, inputs.now)
  if (groups.measured.size === 0) return NO_READY_PODS
  const measure: Measure = (measured) => {
    const milli = Math.trunc(sum(measured.values()) / measured.size)
    return { ratio: milli / target, milli }
  }
  return calculateReplicas(inputs, groups, measure, () => target)
}

/** A request of the whole Pod counts only for a metric that names no container. */
const podLevelRequest = ({ spec }: Pod, resource: string, container: string | undefined): unknown =>
  container === undefined ? getOwn(spec.resources?.requests, resource) : undefined

function measuredContainers({ spec }: Pod, container: string | undefined): readonly Container[] {
  const sidecars = (spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always')
  return [...spec.containers, ...sidecars].filter(({ name }) => container === undefined || name === container)
}

/** The first container or sidecar that lacks a request which the utilization needs. */
export function containerWithoutRequest(
  pod: Pod,
  resource: string,
  container: string | undefined,
): Container | undefined {
  if (podLevelRequest(pod, resource, container) !== undefined) return undefined
  return measuredContainers(pod, container).find(({ resources }) => getOwn(resources?.requests, resource) === undefined)
}

/** The request of a Pod, or of one of its containers. */
function requestOf(pod: Pod, resource: string, container: string | undefined): number | ErrorMessage {
  const milliOf = (amount: unknown): number => milliValueOfQuantity(quantityOf(String(amount)))
  const ofPod = podLevelRequest(pod, resource, container)
  if (ofPod !== undefined) return milliOf(ofPod)
  const withoutRequest = containerWithoutRequest(pod, resource, container)
  if (withoutRequest)
    return `missing request for ${resource} in container ${withoutRequest.name} of Pod ${pod.metadata.name}`
  return sum(measuredContainers(pod, container).map(({ resources }) => milliOf(getOwn(resources!.requests, resource))))
}

/** Requests by Pod name, or an error if one is missing. */
export function requestsOf(pods: readonly Pod[], resource: string, container: string | undefined) {
  const requests = new Map<string, number>()
  for (const pod of pods) {
    const request = requestOf(pod, resource, container)
    if (isErrorMessage(request)) return request
    requests.set(pod.metadata.name, request)
  }
  return requests
}

/** A Utilization target. */
export function getResourceReplicas(
  inputs: ReplicaInputs,
  samples: Samples,
  target: number,
  resource: string,
  container: string | undefined,
): Proposal | ErrorMessage {
  if (inputs.pods.length === 0) return NO_PODS
  const groups = groupPods(inputs.pods, samples, resource === 'cpu', inputs.now)
  if (groups.measured.size === 0) return NO_READY_PODS
  const requests = requestsOf(inputs.pods, resource, container)
  if (isErrorMessage(requests)) return requests
  const measure: Measure = (measured) => {
    const matched = [...measured].filter(([name]) => requests.has(name))
    const requested = sum(matched.map(([name]) => requests.get(name)!))
    if (requested === 0) return 'no metrics returned matched known pods'
    const used = sum(matched.map(([, milli]) => milli))
    const percent = Math.trunc((used * 100) / requested)
    return { ratio: percent / target, milli: Math.trunc(used / matched.length), percent }
  }
  const fallbackFor = (name: string): number => Math.trunc((requests.get(name)! * Math.max(100, target)) / 100)
  return calculateReplicas(inputs, groups, measure, fallbackFor)
}

const MAX_REPLICAS = 2 ** 31 - 1

const isServing = (pod: Pod): boolean => pod.status?.phase === 'Running' && conditionOf(pod, 'Ready')?.status === 'True'

/** A Value target for an object or external metric. */
export function getUsageRatioReplicas(
  { pods, specReplicas, tolerances }: ReplicaInputs,
  milli: number,
  target: number,
) {
  const ratio = milli / target
  if (specReplicas === 0) return { replicas: Math.ceil(ratio), milli }
  if (isWithinTolerance(ratio, tolerances)) return { replicas: specReplicas, milli }
  if (pods.length === 0) return `unable to calculate ready pods: ${NO_PODS}`
  return { replicas: Math.min(Math.ceil(ratio * pods.filter(isServing).length), MAX_REPLICAS), milli }
}

/** An AverageValue target for an object or external metric. */
export function getPerPodMetricReplicas(
  { current, tolerances }: ReplicaInputs,
  milli: number,
  target: number,
): Proposal {
  const isEnough = isWithinTolerance(milli / (target * current), tolerances)
  return { replicas: isEnough ? current : Math.ceil(milli / target), milli: Math.ceil(milli / current) }
}
