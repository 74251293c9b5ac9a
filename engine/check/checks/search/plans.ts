/**
 * Generates the plans for the repeated runs of a Check, and shrinks a failing plan to a minimal one. A plan is what
 * varies between runs: the random seed, the injected faults, and the start-up times of images.
 */

import fc from 'fast-check'
import { keyOf } from '../../../api/object.ts'
import { allPods } from '../../../cluster/world.ts'
import { isVisible } from '../../../conditions/functions/objects.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import {
  interruptsWrites,
  parametersFrom,
  targetsOf,
  targetTypeOf,
  totalDurationOf,
} from '../../../search/faults/catalogue.ts'
import { type FaultKind, hasDuration } from '../../../search/faults/kinds.ts'
import { evenlySpaced } from '../../../search/plan.ts'
import { type Fails, removeChunks, shortestTime, shrinkEach } from '../../../search/shrink.ts'
import { groupBy } from '../../../std/group-by.ts'
import { distinctBy, interleave, unique } from '../../../std/lists.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { isReadyReplica, nodeOf } from '../../deploy/monitor/workload.ts'
import { type CheckFile, durationOf, type FaultBudget } from '../file/check-file.ts'
import type { GeneratedStep, InitialState } from '../run/check-run.ts'
import { workloadOfPod } from '../run/pod-workload.ts'
import type { Case } from './exhaustive/case.ts'
import type { RequiredFault } from './required-faults.ts'

export interface PlannedFault {
  /** Time since the start of the run, or since the end of the previous fault and the minimum interval. */
  readonly delay: Millis
  readonly fault: FaultKind
  /** A name, or a number that picks among the targets that exist at that time. */
  readonly target: string | number
  readonly duration: Millis
  /** See `GeneratedStep`. */
  readonly mayBeLate?: true
}

export interface Plan {
  readonly seed: number
  readonly faults: readonly PlannedFault[]
  /**
   * Start-up times by image pattern (the `match` of an image rule in the configuration). Other images take their
   * longest start-up time.
   */
  readonly startups: Readonly<Record<string, Millis>>
}

/** A write that a controller or a Pod made in a run without faults. */
export interface Write {
  readonly seed: number
  readonly at: Millis
  readonly writer: string
}

/** The default number of runs leaves at least this many for crashes after writes, and for random faults. */
export const MIN_FURTHER_RUNS = 25

const MIN_DURATION: Millis = seconds(1)

const timeUntilNextFault = ({ faults }: CheckFile, fault: FaultKind, duration: Millis): Millis =>
  totalDurationOf({ fault, duration, notice: faults?.notice }) + (faults?.minInterval ?? 0)

/** Faults that would start after the end of the run are left out. */
export function plannedSteps(check: CheckFile, { faults, startups }: Plan): readonly GeneratedStep[] {
  let earliest = 0
  const faultSteps = faults.map(({ delay, fault, target, ...planned }): GeneratedStep => {
    const at = earliest + delay
    const duration = hasDuration(fault) ? planned.duration : 0
    earliest = at + timeUntilNextFault(check, fault, duration)
    return {
      at,
      fault,
      duration,
      ...(planned.mayBeLate && { mayBeLate: true }),
      ...parametersFrom(fault, check.faults),
      ...(typeof target === 'string' ? { target } : { target: '', pick: target }),
    }
  })
  const startupSteps = Object.entries(startups).map(([image, startup]) => ({ at: 0, image, startup }))
  return [...startupSteps, ...faultSteps.filter(({ at, mayBeLate }) => mayBeLate || at <= durationOf(check))]
}

/** The plan whose steps are those of a case of an exhaustive search. */
export function planOfCase(check: CheckFile, { seed, startups, faults }: Case): Plan {
  let earliest = 0
  const planned = faults.map(({ at, fault, target, duration }) => {
    const delay = at - earliest
    earliest = at + timeUntilNextFault(check, fault, duration)
    return { delay, fault, target, duration }
  })
  return { seed, startups, faults: planned }
}

type StartupRangeRule = ImageRule & { readonly startup: Millis; readonly minStartup: Millis }

const rulesWithStartupRange = ({ images }: InitialState): readonly StartupRangeRule[] =>
  images.rules.filter((rule): rule is StartupRangeRule => (rule.minStartup ?? Infinity) < (rule.startup ?? 0))

export const shortestStartupsOf = (initial: InitialState): Plan['startups'] =>
  Object.fromEntries(rulesWithStartupRange(initial).map(({ match, minStartup }) => [match, minStartup]))

/** What plans are made from: the seeds with which a run without faults passed, and the writes of those runs. */
export interface PlanSpace {
  readonly check: CheckFile
  readonly seeds: readonly number[]
  readonly initialState: (seed: number) => InitialState
  readonly writes: readonly Write[]
  /** Their targets are those of the first seed. */
  readonly required: readonly RequiredFault[]
  /** The same faults at other moments. A Check with too few `runs` for them can still hold. */
  readonly repeated?: readonly RequiredFault[]
}

const singleFaultPlan = (seed: number, fault: PlannedFault): Plan => ({ seed, faults: [fault], startups: {} })

/** Crashes each writer right after each of its writes, before it can make the next. */
function crashPoints({ writes, seeds, initialState }: PlanSpace, fault: FaultKind): readonly Plan[] {
  const targets = new Map(seeds.map((seed) => [seed, targetsOf(initialState(seed).world, fault)]))
  return writes
    .filter(({ seed, writer }) => targets.get(seed)?.includes(writer))
    .map(({ seed, at, writer }) =>
      singleFaultPlan(seed, { delay: at + 1, fault, target: writer, duration: MIN_DURATION }),
    )
}

const requiredPlans = ({ check, seeds: [seed] }: PlanSpace, faults: readonly RequiredFault[]): readonly Plan[] =>
  faults.map(({ fault, target, at, mayBeLate }) =>
    singleFaultPlan(seed!, {
      delay: at,
      fault,
      target,
      duration: check.faults!.maxDuration,
      ...(mayBeLate && { mayBeLate }),
    }),
  )

/** The longest fault on each target, at the time of the first step. */
function plansPerTarget({ check, seeds: [seed], initialState }: PlanSpace, fault: FaultKind): readonly Plan[] {
  const delay = check.steps[0]?.at ?? 0
  const duration = check.faults!.maxDuration
  const targets = targetsOf(initialState(seed!).world, fault)
  return targets.map((_name, target) => singleFaultPlan(seed!, { delay, fault, target, duration }))
}

/** Those of `plansPerTarget` that do not repeat a required fault. */
function withoutRequired(space: PlanSpace, kind: FaultKind, plans: readonly Plan[]): readonly Plan[] {
  const targets = targetsOf(space.initialState(space.seeds[0]!).world, kind)
  const required = new Set(space.required.flatMap(({ fault, at, target }) => (fault === kind ? `${at} ${target}` : [])))
  return plans.filter(({ faults }) => !required.has(`${faults[0]!.delay} ${targets[Number(faults[0]!.target)]}`))
}

/**
 * Plans with two faults: one on the first target, then one on each other target. The damage of a fault, such as all
 * Pods moving to one node, often shows only with the next fault.
 */
function targetPairs({ check }: PlanSpace, [first, ...others]: readonly Plan[]): readonly Plan[] {
  if (!first || check.faults!.max < 2) return []
  const pairs = others.map(({ faults }) => ({ ...first, faults: [...first.faults, { ...faults[0]!, delay: 0 }] }))
  return pairs.filter((plan) => plannedSteps(check, plan).length === 2)
}

/** For each workload that has several, its Pods or their nodes, as far as they are targets of the fault. */
function targetsByWorkload(initial: InitialState, fault: FaultKind): readonly (readonly string[])[] {
  const targets = new Set(targetsOf(initial.world, fault))
  const targetOf = targetTypeOf(fault) === 'Pod' ? keyOf : nodeOf
  const pods = allPods(initial.world).filter((pod) => isReadyReplica(pod) && isVisible(initial, pod))
  const lists = [...groupBy(pods, (pod) => workloadOfPod(initial.world, pod)).values()]
    .map((own) =>
      unique(own.map(targetOf))
        .filter((target) => targets.has(target))
        .sort(),
    )
    .filter(({ length }) => length > 1)
  return distinctBy(lists, (list) => list.join())
}

/**
 * Plans that hit the Pods or nodes of one workload in turn: as fast as the minimum interval allows, and then with faults
 * as long as the run has time for. The last fault is always the longest.
 */
function workloadsInTurn({ check, seeds: [seed], initialState }: PlanSpace, fault: FaultKind): readonly Plan[] {
  const { max, maxDuration } = check.faults!
  if (max < 2) return []
  const start = check.steps[0]?.at ?? 0
  const plansOf = (all: readonly string[]): readonly Plan[] => {
    const targets = all.slice(0, max)
    const last = targets.length - 1
    const shortest = Math.min(MIN_DURATION, maxDuration)
    const longest = Math.min(
      maxDuration,
      Math.floor((durationOf(check) - start) / last) - timeUntilNextFault(check, fault, 0),
    )
    return (hasDuration(fault) && longest > shortest ? [shortest, longest] : [shortest]).map((duration) => ({
      seed: seed!,
      faults: targets.map((target, index) => ({
        delay: index === 0 ? start : 0,
        fault,
        target,
        duration: index === last ? maxDuration : duration,
      })),
      startups: {},
    }))
  }
  const plans = interleave(targetsByWorkload(initialState(seed!), fault).map(plansOf))
  return plans.filter((plan) => plannedSteps(check, plan).length > 1)
}

/** Each kind gets an equal share of three quarters of the runs, and at least one. */
function systematicPlans(space: PlanSpace, { kinds }: FaultBudget, count: number): readonly Plan[] {
  const randomCount = Math.floor(count / 4)
  const share = Math.max(1, Math.floor((count - randomCount) / kinds.length))
  const plansOf = (kind: FaultKind) => {
    const inTurn = workloadsInTurn(space, kind).slice(0, Math.ceil(share / 2))
    // A fault that interrupts a program is tried right after the writes of that program.
    const points = interruptsWrites(kind) ? evenlySpaced(crashPoints(space, kind), share - inTurn.length) : []
    const perTarget = plansPerTarget(space, kind)
    const singles = evenlySpaced(withoutRequired(space, kind, perTarget), share - inTurn.length - points.length)
    return [...inTurn, ...points, ...singles, ...targetPairs(space, evenlySpaced(perTarget, share + 1))].slice(0, share)
  }
  return interleave(kinds.map(plansOf)).slice(0, count)
}

function faultsArbitrary(check: CheckFile): fc.Arbitrary<readonly PlannedFault[]> {
  if (!check.faults) return fc.constant([])
  const { kinds, max, maxDuration } = check.faults
  const longest = Math.round(maxDuration)
  const fault = fc.record({
    delay: fc.nat(Math.floor(durationOf(check))),
    fault: fc.constantFrom(...kinds),
    // The number is taken modulo the number of targets.
    target: fc.nat(999),
    duration: fc.integer({ min: Math.min(MIN_DURATION, longest), max: longest }),
  })
  return fc.array(fault, { minLength: 1, maxLength: max })
}

function randomPlans({ check, seeds }: PlanSpace, rules: readonly StartupRangeRule[], count: number): readonly Plan[] {
  const range = ({ minStartup, startup }: StartupRangeRule) => ({ min: Math.ceil(minStartup), max: Math.ceil(startup) })
  const plan = fc.record({
    seed: fc.constantFrom(...seeds),
    faults: faultsArbitrary(check),
    startups: fc.record(Object.fromEntries(rules.map((rule) => [rule.match, fc.integer(range(rule))]))),
  })
  return count > 0 ? fc.sample(plan, { seed: seeds[0]!, numRuns: count }) : []
}

export interface Plans {
  readonly count: number
  /** The indexes of the plans of `PlanSpace.repeated`. */
  readonly repeated?: { readonly from: number; readonly count: number }
  readonly at: (index: number) => Plan | undefined
}

/**
 * At most `count` plans, for the runs after those without faults. The first ones are those of the required faults, in
 * their order. Random ones are generated when they are needed.
 */
export function plansFor(space: PlanSpace, count: number): Plans {
  const { check, seeds, initialState } = space
  const rules = rulesWithStartupRange(initialState(seeds[0]!))
  if (!check.faults && rules.length === 0) return { count: 0, at: () => undefined }
  const startups = shortestStartupsOf(initialState(seeds[0]!))
  const fastest = rules.length > 0 ? [{ seed: seeds[0]!, faults: [], startups }] : []
  const required = requiredPlans(space, space.required)
  const repeated = requiredPlans(space, space.repeated ?? [])
  const left = Math.max(0, count - required.length)
  // If runs are scarce, crashes after writes and series of faults keep half of them.
  const keptShare =
    check.faults && (check.faults.max > 1 || space.writes.length > 0)
      ? Math.min(Math.ceil(left / 2), MIN_FURTHER_RUNS)
      : 0
  const systematic = check.faults
    ? systematicPlans(space, check.faults, Math.max(keptShare, left - repeated.length))
    : []
  const earlier = [...required, ...systematic, ...fastest]
  const fixed = [...earlier, ...repeated].slice(0, count)
  let plans = fixed
  const at = (index: number): Plan | undefined => {
    // A longer sample begins with the shorter one.
    if (index >= plans.length)
      plans = [...fixed, ...randomPlans(space, rules, Math.min(count, 4 * index + 64) - fixed.length)]
    return plans[index]
  }
  return { count: Math.max(0, count), at, repeated: { from: earlier.length, count: repeated.length } }
}

/** A fault stays within the bound of the Check, so it does not become shorter than all of its `durations`. */
function shrinkFault({ faults }: CheckFile, fault: PlannedFault, fails: Fails<PlannedFault>): PlannedFault {
  const earlier = [...new Set([0, fault.delay - (fault.delay % seconds(1))])].filter((time) => time < fault.delay)
  const delay = earlier.find((time) => fails({ ...fault, delay: time })) ?? fault.delay
  const shortest = hasDuration(fault.fault) ? Math.min(...(faults?.durations ?? [MIN_DURATION])) : fault.duration
  const duration = shortestTime(shortest, fault.duration, (time) => fails({ ...fault, delay, duration: time }))
  return { ...fault, delay, duration }
}

function shrinkStartup(plan: Plan, { match, minStartup, startup }: StartupRangeRule, fails: Fails<Plan>): Plan {
  const withStartup = (time: Millis): Plan => ({ ...plan, startups: { ...plan.startups, [match]: time } })
  const { [match]: current = startup, ...others } = plan.startups
  const shortest = shortestTime(minStartup, current, (time) => fails(withStartup(time)))
  // The plan fails with both the shortest and the longest start-up time, so it need not name one.
  const isIrrelevant = shortest === minStartup && current === startup
  return isIrrelevant ? { ...plan, startups: others } : withStartup(shortest)
}

/** Fewer faults, earlier and shorter ones, and the shortest start-up times that still fail. */
export function shrinkPlan(check: CheckFile, initial: InitialState, failing: Plan, fails: Fails<Plan>): Plan {
  const failsWith = (faults: readonly PlannedFault[]): boolean => faults.length > 0 && fails({ ...failing, faults })
  // When a fault is removed, its delay is added to the next fault, which therefore starts at the same time as before.
  const fewer = removeChunks(failing.faults, failsWith, 1, (faults, index) => {
    const { delay, duration, fault } = faults[index]!
    const gap = delay + timeUntilNextFault(check, fault, hasDuration(fault) ? duration : 0)
    const delayed = faults.map((planned, position) =>
      position === index + 1 ? { ...planned, delay: planned.delay + gap } : planned,
    )
    return [delayed.toSpliced(index, 1)]
  })
  const faults = shrinkEach(fewer, failsWith, (fault, stillFails) => shrinkFault(check, fault, stillFails))
  const shrunk = faults === failing.faults ? failing : { ...failing, faults }
  return rulesWithStartupRange(initial).reduce((plan, rule) => shrinkStartup(plan, rule, fails), shrunk)
}
