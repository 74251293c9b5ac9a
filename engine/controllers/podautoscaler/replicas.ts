/**
 * Computes the desired replicas for one metric, from the ratio of its value to the target. Unready Pods and Pods
 * without metrics are counted conservatively, which dampens the change.
 *
 * Upstream: pkg/controller/podautoscaler/replica_calculator.go
 */
import { isDeleting } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { milliValueOfQuantity, quantityOf } from '../../std/quantity.ts'
import { instantOf, type Millis, minutes, seconds } from '../../std/time.ts'
import { isProblem, type Problem, type Sample, type Samples } from './measured.ts'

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
export interface Circumstances {
  readonly now: Millis
  readonly pods: readonly Pod[]
  /** `spec.replicas` of the target. `current` is its `status.replicas`. */
  readonly wanted: number
  readonly current: number
  readonly tolerances: Tolerances
}

/** `--horizontal-pod-autoscaler-cpu-initialization-period`. */
const CPU_INITIALIZATION = minutes(5)
/** A Pod that became unready within this time of starting is treated as never ready. */
const INITIAL_READINESS_DELAY = seconds(30)

const isNear = (ratio: number, { up, down }: Tolerances): boolean => ratio >= 1 - down && ratio <= 1 + up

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

interface Groups {
  /** The number of Pods whose samples count. */
  readonly ready: number
  readonly measured: Map<string, number>
  readonly unready: readonly string[]
  readonly missing: readonly string[]
}

function grouped(pods: readonly Pod[], samples: Samples, isProcessor: boolean, now: Millis): Groups {
  const measured = new Map([...samples].map(([name, { milli }]) => [name, milli]))
  const [unready, missing]: [string[], string[]] = [[], []]
  let ready = 0
  for (const pod of pods) {
    const { name } = pod.metadata
    const sample = samples.get(name)
    if (isDeleting(pod) || pod.status?.phase === 'Failed') measured.delete(name)
    else if (pod.status?.phase === 'Pending' || (sample && isProcessor && isStarting(pod, sample, now))) {
      measured.delete(name)
      unready.push(name)
    } else if (sample) ready++
    else missing.push(name)
  }
  return { ready, measured, unready, missing }
}

/** The measured value and its ratio to the target. */
interface Use {
  readonly ratio: number
  readonly milli: number
  readonly percent?: number
}

type Measure = (measured: ReadonlyMap<string, number>) => Use | Problem

const NOBODY_READY = 'did not receive metrics for targeted pods (pods might be unready)'
const NO_PODS = 'no pods returned by selector while calculating replica count'

/**
 * Pods without metrics get the fallback value when scaling down. They and unready Pods count as zero when scaling up.
 */
function filledUp({ measured, unready, missing }: Groups, ratio: number, most: (name: string) => number) {
  const whole = new Map(measured)
  if (ratio !== 1) for (const name of missing) whole.set(name, ratio < 1 ? most(name) : 0)
  if (ratio > 1) for (const name of unready) whole.set(name, 0)
  return whole
}

function proposed(
  { wanted, tolerances }: Circumstances,
  groups: Groups,
  measure: Measure,
  most: (name: string) => number,
): Proposal | Problem {
  const use = measure(groups.measured)
  if (isProblem(use)) return use
  const { ratio, ...said } = use
  const stay: Proposal = { ...said, replicas: wanted }
  const isWhole = groups.missing.length === 0 && (groups.unready.length === 0 || ratio <= 1)
  if (isWhole) return isNear(ratio, tolerances) ? stay : { ...said, replicas: Math.ceil(ratio * groups.ready) }
  const whole = filledUp(groups, ratio, most)
  const again = measure(whole)
  if (isProblem(again)) return again
  const turns = (ratio < 1 && again.ratio > 1) || (ratio > 1 && again.ratio < 1)
  if (turns || isNear(again.ratio, tolerances)) return stay
  const replicas = Math.ceil(again.ratio * whole.size)
  const isAgainst = again.ratio < 1 ? replicas > wanted : replicas < wanted
  return isAgainst ? stay : { ...said, replicas }
}

const sum = (amounts: Iterable<number>): number => [...amounts].reduce((total, amount) => total + amount, 0)

/** An AverageValue target for a per-Pod metric. */
export function byAverage(
  about: Circumstances,
  samples: Samples,
  target: number,
  isProcessor = false,
): Proposal | Problem {
  if (about.pods.length === 0) return NO_PODS
  const groups = grouped(about.pods, samples, isProcessor, about.now)
  if (groups.measured.size === 0) return NOBODY_READY
  const measure: Measure = (measured) => {
    const milli = Math.trunc(sum(measured.values()) / measured.size)
    return { ratio: milli / target, milli }
  }
  return proposed(about, groups, measure, () => target)
}

/** The request of a Pod, or of one of its containers. */
function requestOf({ metadata, spec }: Pod, resource: string, container: string | undefined): number | Problem {
  const milliOf = (amount: unknown): number => milliValueOfQuantity(quantityOf(String(amount)))
  const ofPod = container === undefined ? spec.resources?.requests?.[resource] : undefined
  if (ofPod !== undefined) return milliOf(ofPod)
  const sidecars = (spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always')
  const counted = [...spec.containers, ...sidecars].filter(({ name }) => container === undefined || name === container)
  const silent = counted.find(({ resources }) => resources?.requests?.[resource] === undefined)
  if (silent) return `missing request for ${resource} in container ${silent.name} of Pod ${metadata.name}`
  return sum(counted.map(({ resources }) => milliOf(resources!.requests![resource])))
}

/** Requests by Pod name, or an error if one is missing. */
export function requestsOf(pods: readonly Pod[], resource: string, container: string | undefined) {
  const requests = new Map<string, number>()
  for (const pod of pods) {
    const request = requestOf(pod, resource, container)
    if (isProblem(request)) return request
    requests.set(pod.metadata.name, request)
  }
  return requests
}

/** A Utilization target. */
export function byUtilization(
  about: Circumstances,
  samples: Samples,
  target: number,
  resource: string,
  container: string | undefined,
): Proposal | Problem {
  if (about.pods.length === 0) return NO_PODS
  const groups = grouped(about.pods, samples, resource === 'cpu', about.now)
  if (groups.measured.size === 0) return NOBODY_READY
  const requests = requestsOf(about.pods, resource, container)
  if (isProblem(requests)) return requests
  const measure: Measure = (measured) => {
    const known = [...measured].filter(([name]) => requests.has(name))
    const requested = sum(known.map(([name]) => requests.get(name)!))
    if (requested === 0) return 'no metrics returned matched known pods'
    const used = sum(known.map(([, milli]) => milli))
    const percent = Math.trunc((used * 100) / requested)
    return { ratio: percent / target, milli: Math.trunc(used / known.length), percent }
  }
  const most = (name: string): number => Math.trunc((requests.get(name)! * Math.max(100, target)) / 100)
  return proposed(about, groups, measure, most)
}

const MOST_REPLICAS = 2 ** 31 - 1

const isServing = (pod: Pod): boolean => pod.status?.phase === 'Running' && conditionOf(pod, 'Ready')?.status === 'True'

/** A Value target for an object or external metric. */
export function byValue({ pods, wanted, tolerances }: Circumstances, milli: number, target: number) {
  const ratio = milli / target
  if (wanted === 0) return { replicas: Math.ceil(ratio), milli }
  if (isNear(ratio, tolerances)) return { replicas: wanted, milli }
  if (pods.length === 0) return `unable to calculate ready pods: ${NO_PODS}`
  return { replicas: Math.min(Math.ceil(ratio * pods.filter(isServing).length), MOST_REPLICAS), milli }
}

/** An AverageValue target for an object or external metric. */
export function byShare({ current, tolerances }: Circumstances, milli: number, target: number): Proposal {
  const isEnough = isNear(milli / (target * current), tolerances)
  return { replicas: isEnough ? current : Math.ceil(milli / target), milli: Math.ceil(milli / current) }
}
