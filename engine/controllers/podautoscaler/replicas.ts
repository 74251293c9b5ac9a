/**
 * How many Pods there should be, going by one metric: as many times more or fewer as what is measured is away from the target. Pods of
 * which too little is known are counted so that they never make the change greater.
 *
 * Upstream: pkg/controller/podautoscaler/replica_calculator.go
 */
import { isDeleting } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { milliValueOfQuantity, quantityOf } from '../../std/quantity.ts'
import { instantOf, type Millis, minutes, seconds } from '../../std/time.ts'
import { isProblem, type Problem, type Sample, type Samples } from './measured.ts'

/** How far from the target is near enough, by direction. */
export interface Tolerances {
  readonly up: number
  readonly down: number
}

export interface Proposal {
  readonly replicas: number
  /** What is measured, in thousandths: of each Pod, or in all. */
  readonly milli: number
  /** The share of what was requested. */
  readonly percent?: number
}

/** What a proposal is made from, whatever is measured. */
export interface Circumstances {
  readonly now: Millis
  readonly pods: readonly Pod[]
  /** How many were asked for, and how many there are. */
  readonly wanted: number
  readonly current: number
  readonly tolerances: Tolerances
}

/** So long a new Pod may be busy with starting. */
const CPU_INITIALIZATION = minutes(5)
/** Who was unready from the beginning and has not become ready within this time never was. */
const INITIAL_READINESS_DELAY = seconds(30)

const isNear = (ratio: number, { up, down }: Tolerances): boolean => ratio >= 1 - down && ratio <= 1 + up

/** Whether the processor time of a Pod says nothing yet of its load. */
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
  /** How many count with what was measured of them. */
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

/** How what is measured stands to the target. */
interface Use {
  readonly ratio: number
  readonly milli: number
  readonly percent?: number
}

type Measure = (measured: ReadonlyMap<string, number>) => Use | Problem

const NOBODY_READY = 'did not receive metrics for targeted pods (pods might be unready)'
const NO_PODS = 'no pods returned by selector while calculating replica count'

/** Who is missing is taken to use as much as keeps the rest from going down, or nothing where they would go up. */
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

/** So much for each Pod. */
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

/** What a Pod requested, or one of its containers. */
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

/** By the names of Pods; a problem where one does not say what it needs. */
export function requestsOf(pods: readonly Pod[], resource: string, container: string | undefined) {
  const requests = new Map<string, number>()
  for (const pod of pods) {
    const request = requestOf(pod, resource, container)
    if (isProblem(request)) return request
    requests.set(pod.metadata.name, request)
  }
  return requests
}

/** Such a share of what was requested. */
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

/** One value that grows and shrinks with the load on all Pods together. */
export function byValue({ pods, wanted, tolerances }: Circumstances, milli: number, target: number) {
  const ratio = milli / target
  if (wanted === 0) return { replicas: Math.ceil(ratio), milli }
  if (isNear(ratio, tolerances)) return { replicas: wanted, milli }
  if (pods.length === 0) return `unable to calculate ready pods: ${NO_PODS}`
  return { replicas: Math.min(Math.ceil(ratio * pods.filter(isServing).length), MOST_REPLICAS), milli }
}

/** One value that is shared out among the Pods. */
export function byShare({ current, tolerances }: Circumstances, milli: number, target: number): Proposal {
  const isEnough = isNear(milli / (target * current), tolerances)
  return { replicas: isEnough ? current : Math.ceil(milli / target), milli: Math.ceil(milli / current) }
}
