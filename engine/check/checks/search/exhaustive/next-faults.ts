/**
 * Enumerates the faults that can follow those of a trace: every kind, target, moment and duration. With the reductions, it
 * returns one fault for several that are equivalent. The reductions are the rules by which the exhaustive search skips equivalent
 * faults, and the plain enumeration uses none.
 */
import { faultOnTarget, injectionFacts, targetsOf, targetTypeOf } from '../../../../search/faults/catalogue.ts'
import type { FaultKind } from '../../../../search/faults/kinds.ts'
import { byTime } from '../../../../search/plan.ts'
import { memoize } from '../../../../std/cache.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { sum } from '../../../../std/lists.ts'
import { type Millis, minutes } from '../../../../std/time.ts'
import { identityOfPod } from '../../run/pod-workload.ts'
import { type CaseFault, durationsOf, earliestAfter } from './case.ts'
import { type GroupedFault, withGroups } from './close-starts.ts'
import { type Independence, independenceOf } from './independence.ts'
import { type CriticalMoment, criticalMomentsOf, landmarksOf, stepTimesOf } from './landmarks.ts'
import { noEffectTest } from './no-effect.ts'
import { type Relevance, relevanceOf, relevanceWithoutEffect } from './relevance.ts'
import type { SettledPeriod } from './settled-states.ts'
import { type Symmetry, symmetryOf } from './symmetry.ts'
import { type Change, type Instant, latestStartIn, MESSAGE_TIME, type Moment, momentsOf, type Trace } from './trace.ts'

export interface NextFault extends GroupedFault {
  /** The number of faults of the plain enumeration that it stands for, including itself. */
  readonly weight: number
  /** What its target stands for in a report: `Deployment default/web`, `node-1`. */
  readonly title: string
  /** The workload of its target, if that is a Pod. */
  readonly workload?: string | undefined
}

export interface NextFaults {
  /** In the order of their times. */
  readonly faults: readonly NextFault[]
  /** The number of faults that need no run, because other cases decide them. */
  readonly decidedElsewhere: number
}

export interface Analysis {
  readonly independence: Independence
  readonly symmetry: Symmetry
}

export const analysisOf = memoize((trace: Trace): Analysis => {
  const independence = independenceOf(trace)
  return { independence, symmetry: symmetryOf(trace, independence) }
}, 4)

/** A fault at one moment. */
interface Candidate {
  readonly fault: CaseFault
  readonly instant: Instant
  readonly weight: number
}

/** A fault that finds nothing to do, such as a crash of a Pod that runs no container, is no case. */
function usableTargets({ world }: Instant, fault: FaultKind): readonly string[] {
  const targets = targetsOf(world, fault)
  if (!targetTypeOf(fault).startsWith('Pod')) return targets
  return targets.filter((target) => injectionFacts(world, { fault, target, duration: 0 }).length > 0)
}

export function targetTitleOf({ pods, world }: Instant, target: string): string {
  const state = pods.get(target)
  return state ? identityOfPod(world, state.pod) : target.replace(' ', ' and ')
}

function nextFaultOf({ fault, instant, weight }: Candidate): NextFault {
  const { workload } = instant.pods.get(fault.target) ?? {}
  return { ...fault, weight, title: targetTitleOf(instant, fault.target), workload }
}

const candidatesAt = (instant: Instant, at: Millis, fault: FaultKind, duration: Millis): readonly Candidate[] =>
  usableTargets(instant, fault).map((target) => ({
    fault: faultOnTarget(instant.world, { at, fault, duration }, target),
    instant,
    weight: 1,
  }))

/** Consecutive moments at which a fault on one target is equivalent. */
interface Span {
  readonly isRelevant: Relevance
  readonly first: Candidate
  last: Candidate
  /** The position of the last moment. */
  position: number
  weight: number
}

/**
 * The faults to run for a span: its first and its last, which decide those in between. A span no longer than
 * `MESSAGE_TIME` needs only one.
 */
function endsOf({ first, last, weight }: Span): readonly Candidate[] {
  if (last.fault.at - first.fault.at > MESSAGE_TIME) return [first, { ...last, weight: weight - 1 }]
  // A controller has most to lose just before its next piece of work.
  return [{ ...(targetTypeOf(first.fault.fault) === 'controller' ? last : first), weight }]
}

/** The key, in place of a target, under which all faults without an effect share one span. */
const WITHOUT_EFFECT = ''

/** A step is relevant to every fault, so this change ends every span. */
const AS_IF_STEP: readonly Change[] = [{ type: 'step' }]

interface Reducer extends Analysis {
  readonly trace: Trace
  readonly hasNoEffect: ReturnType<typeof noEffectTest>
  /** The times of the steps, and the end of the period in which faults begin. */
  readonly stepTimes: readonly Millis[]
  readonly criticalMoments: readonly CriticalMoment[]
}

function newSpan({ trace, independence }: Reducer, key: string, candidate: Candidate, position: number): Span {
  const { check } = trace.run
  const isRelevant =
    key === WITHOUT_EFFECT
      ? relevanceWithoutEffect(check)
      : relevanceOf(trace, independence, candidate.fault.fault, key, candidate.instant)
  return { isRelevant, first: candidate, last: candidate, position, weight: 1 }
}

/** The faults that the control plane notices only later. */
const DELAYED_FAULTS: readonly FaultKind[] = ['NodeCrash', 'KubeletCrash', 'NodeIsolation', 'ContainerHang']

/** How long after its end such a fault may still show: a node boots, is marked as ready, and starts its containers. */
const AFTERMATH: Millis = minutes(1)

/** Whether a delayed effect may fall into a later step. It then matters when the fault begins, even if nothing has changed. */
function mayMeetStep(
  { stepTimes }: Reducer,
  kind: FaultKind,
  previous: Moment,
  { at }: Moment,
  duration: Millis,
): boolean {
  if (!DELAYED_FAULTS.includes(kind) || at - previous.at <= MESSAGE_TIME) return false
  return stepTimes.slice(0, -1).some((step) => at < step && step <= at + duration + AFTERMATH)
}

/** What separates a moment from the one before. A fault that lasts into a further step differs as if a step had begun. */
function changesSince(
  reducer: Reducer,
  kind: FaultKind,
  previous: Moment,
  moment: Moment,
  duration: Millis,
): readonly Change[] {
  const overlapsNewStep = reducer.stepTimes.some((at) => previous.at + duration < at && at <= moment.at + duration)
  if (mayMeetStep(reducer, kind, previous, moment, duration)) return AS_IF_STEP
  if (overlapsNewStep) return AS_IF_STEP
  const ofExpectations = reducer.criticalMoments
    .filter(({ at }) => at === moment.at)
    .map(({ expectation }): Change => ({ type: 'monitor', expectation }))
  const passed = reducer.trace.instants.slice(previous.instant + 1, moment.instant + 1)
  return [...ofExpectations, ...passed.flatMap(({ changes }) => changes)]
}

function spansOf(reducer: Reducer, moments: readonly Moment[], kind: FaultKind, duration: Millis): readonly Span[] {
  const spans: Span[] = []
  const latest = new Map<string, Span>()
  for (const [position, moment] of moments.entries()) {
    const instant = reducer.trace.instants[moment.instant]!
    const changes = changesSince(reducer, kind, moments[position - 1] ?? moment, moment, duration)
    for (const candidate of candidatesAt(instant, moment.at, kind, duration)) {
      const key = reducer.hasNoEffect(candidate.fault, instant) ? WITHOUT_EFFECT : candidate.fault.target
      const span = latest.get(key)
      if (span?.position === position) span.weight++
      else if (span?.position === position - 1 && !changes.some(span.isRelevant))
        Object.assign(span, { last: candidate, position, weight: span.weight + 1 })
      else {
        spans.push(newSpan(reducer, key, candidate, position))
        latest.set(key, spans.at(-1)!)
      }
    }
  }
  return spans
}

/**
 * Of the candidates with interchangeable targets at one time, keeps those whose Pods change first and last. All
 * candidates have the same kind and duration.
 */
function withoutInterchangeable(symmetry: Symmetry, candidates: readonly Candidate[]): readonly Candidate[] {
  const classes = groupBy(candidates, ({ fault, instant }) => `${fault.at} ${symmetry.classOf(instant, fault.target)}`)
  const nextChangeOf = ({ fault, instant }: Candidate) => symmetry.nextChangeOf(instant, fault.target)
  return [...classes.values()].flatMap((members) => {
    const first = members.reduce((best, one) => (nextChangeOf(one) < nextChangeOf(best) ? one : best))
    const last = members.reduce((best, one) => (nextChangeOf(one) > nextChangeOf(best) ? one : best), first)
    const weight = sum(members.map((member) => member.weight))
    return first === last ? [{ ...first, weight }] : [{ ...first, weight: weight - last.weight }, last]
  })
}

export interface Reductions {
  /** The periods whose further faults other cases explore. */
  readonly explored: readonly SettledPeriod[]
  /** The workloads of the Pods that the earlier faults hit. Undefined if one of them hit something else, or there is none. */
  readonly hitWorkloads: readonly string[] | undefined
}

/** Without `reductions`, this is the plain enumeration. */
export function nextFaultsOf(trace: Trace, reductions: Reductions | undefined): NextFaults {
  const { check } = trace.run
  const budget = check.faults!
  const all = momentsOf(trace, earliestAfter(check, trace.of.faults), latestStartIn(trace), landmarksOf(trace))
  const variants = budget.kinds.flatMap((kind) => durationsOf(budget, kind).map((duration) => ({ kind, duration })))
  if (!reductions) {
    const plain = variants.flatMap(({ kind, duration }) =>
      all.flatMap(({ at, instant }) => candidatesAt(trace.instants[instant]!, at, kind, duration)),
    )
    return { faults: byTime(plain.map(nextFaultOf)), decidedElsewhere: 0 }
  }
  const isExplored = ({ at }: Moment) => reductions.explored.some(({ from, until }) => from <= at && at < until)
  const exploredCounts = all
    .filter(isExplored)
    .flatMap(({ instant }) => variants.map(({ kind }) => usableTargets(trace.instants[instant]!, kind).length))
  const moments = all.filter((moment) => !isExplored(moment))
  if (moments.length === 0) return { faults: [], decidedElsewhere: sum(exploredCounts) }
  const analysis = analysisOf(trace)
  const { groupOf } = analysis.independence
  const stepTimes = [...stepTimesOf(trace), latestStartIn(trace)]
  const reducer = {
    ...analysis,
    trace,
    stepTimes,
    criticalMoments: criticalMomentsOf(trace),
    hasNoEffect: noEffectTest(trace, analysis.independence),
  }
  const faults = variants
    .flatMap(({ kind, duration }) =>
      withoutInterchangeable(analysis.symmetry, spansOf(reducer, moments, kind, duration).flatMap(endsOf)),
    )
    .map(nextFaultOf)
  const isUnrelated = ({ workload }: NextFault): boolean =>
    workload !== undefined && reductions.hitWorkloads?.every((hit) => groupOf(hit) !== groupOf(workload)) === true
  return {
    faults: withGroups(trace, byTime(faults.filter((fault) => !isUnrelated(fault)))),
    decidedElsewhere: sum(exploredCounts) + sum(faults.filter(isUnrelated).map(({ weight }) => weight)),
  }
}

/** The titles of all targets of a kind in the period in which faults begin. */
export function targetTitlesOf(trace: Trace, kind: FaultKind): ReadonlySet<string> {
  const usable = trace.instants.filter(({ at }) => at <= latestStartIn(trace))
  return new Set(usable.flatMap((one) => usableTargets(one, kind).map((target) => targetTitleOf(one, target))))
}
