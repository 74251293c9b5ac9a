/**
 * Divides the cases of an exhaustive search into numbered items for threads and shards. Cases with fewer faults come first. The cases of an
 * item depend only on its number, so the counts are the same however the items are divided. The plain enumeration lists every case, whereas
 * the search runs one for several equivalent ones, whose number is its weight.
 */
import type { Limit } from '../../../../std/budget.ts'
import { cacheSlot } from '../../../../std/cache.ts'
import { sha1 } from '../../../../std/digests.ts'
import { distinctBy, sum } from '../../../../std/lists.ts'
import { type CheckFile, durationOf } from '../../file/check-file.ts'
import type { InitialState } from '../../run/check-run.ts'
import { type Case, earliestAfter, mayBeFollowed, withFault } from './case.ts'
import { faultGroupsOf } from './close-starts.ts'
import { analysisOf, type NextFault, type NextFaults, nextFaultsOf } from './next-faults.ts'
import { type SeenStates, type SettledPeriod, settledPeriodsOf, takeSeenPeriods } from './settled-states.ts'
import { latestStartIn, type Trace, traceOf } from './trace.ts'

export interface SpaceDefinition {
  readonly check: CheckFile
  /** The seeds with which the run without faults has passed. */
  readonly seeds: readonly number[]
  readonly initialState: (seed: number) => InitialState
  /** The shortest start-up time of each image pattern that has a range. */
  readonly shortestStartups: Case['startups']
  /** Makes the plain enumeration, which tests and benchmarks compare with. */
  readonly isUnreduced?: boolean | undefined
}

/** Some cases of the plain enumeration, and the one that is run for them. */
export interface WeightedCase {
  readonly weight: number
  /** Undefined if other cases decide them. */
  readonly run?: Case
  /** The last fault of `run`. */
  readonly fault?: NextFault
  /** The cases whose last fault begins slightly later. They are skipped if this one passes far from every deadline. */
  readonly closeStarts?: readonly WeightedCase[]
}

/** A group of cases that one thread or shard runs. */
export interface Item {
  /** The number of faults in its cases. */
  readonly faults: number
  readonly cases: () => Iterable<WeightedCase>
}

/** The cases with one number of faults. For more than one, `cases` and `runs` are estimates. */
export interface Level {
  readonly faults: number
  readonly cases: number
  readonly runs: number
  /** Set if `runs` leaves out close starts, which are run only near a deadline. */
  readonly mayNeedMoreRuns?: true
  readonly items: number
}

export interface Space {
  /** The runs without faults, from which the first faults are taken. */
  readonly roots: readonly Trace[]
  /** The first fault of each item with one fault. */
  readonly firstFaults: readonly NextFault[]
  /** From no fault on. */
  readonly levels: readonly Level[]
  readonly itemAt: (index: number) => Item
  /** Differs if the items are numbered differently, as they may be in another version. */
  readonly digest: string
}

export const STARTUP_RANGES: Limit = { what: 'images with a range of start-up times in an exhaustive search', max: 6 }

/** The items for each first fault and number of faults. Smaller items end a time budget more exactly. */
const SLICES = 8

/** A shard records the digest with each item. */
const DIGEST_LENGTH = 8

interface FirstFault {
  readonly root: Trace
  readonly fault: NextFault
}

function startupCombinations(shortest: Case['startups']): readonly Case['startups'][] {
  const all: Case['startups'][] = [{}]
  for (const [image, time] of Object.entries(shortest)) all.push(...all.map((others) => ({ ...others, [image]: time })))
  return all
}

/** Seeds differ in names, in message delays, and in where Pods run. Only the last makes a seed worth its own search. */
function placementsOf(trace: Trace): string {
  const { symmetry } = analysisOf(trace)
  const isStep = (index: number) => trace.instants[index]?.changes.some(({ type }) => type === 'step') ?? true
  return trace.instants.flatMap((instant, index) => (isStep(index + 1) ? symmetry.placementOf(instant) : [])).join()
}

function rootsOf({ check, seeds, initialState, shortestStartups }: SpaceDefinition): readonly Trace[] {
  const trace = (seed: number, startups: Case['startups']) =>
    traceOf(check, initialState(seed), { seed, startups, faults: [] })
  const distinct = distinctBy(
    seeds.map((seed) => trace(seed, {})),
    placementsOf,
  )
  const otherStartups = startupCombinations(shortestStartups).slice(1)
  return distinct.flatMap((root) => [root, ...otherStartups.map((startups) => trace(root.of.seed, startups))])
}

/** Estimates the longer cases as if a fault changed nothing: each is followed by the first faults that begin late enough. */
function estimatedLevels(check: CheckFile, byRoot: readonly (readonly NextFault[])[]) {
  type WeightOf = (fault: NextFault) => number
  const estimate = (faults: readonly NextFault[], weightOf: WeightOf, weightAsLast = weightOf): readonly number[] => {
    const positionAfter = faults.map((fault) => {
      const earliest = earliestAfter(check, [fault])
      return earliest > durationOf(check) ? faults.length : firstPositionFrom(faults, earliest)
    })
    let counts = faults.map(weightAsLast)
    return Array.from({ length: check.faults!.max }, () => {
      const fromPosition = [...counts, 0]
      for (let at = counts.length - 1; at >= 0; at--) fromPosition[at]! += fromPosition[at + 1]!
      counts = faults.map((fault, at) => weightOf(fault) * fromPosition[positionAfter[at]!]!)
      return fromPosition[0]!
    })
  }
  const cases = byRoot.map((faults) => estimate(faults, ({ weight }) => weight))
  const firstOfGroups = new Set(byRoot.flatMap(faultGroupsOf).map(([first]) => first))
  const runsAsLast: WeightOf = (fault) => (firstOfGroups.has(fault) ? 1 : 0)
  const runs = byRoot.map((faults) => estimate(faults, () => 1, runsAsLast))
  return Array.from({ length: check.faults!.max }, (_none, index) => ({
    faults: index + 1,
    cases: sum(cases.map((counts) => counts[index]!)),
    runs: sum(runs.map((counts) => counts[index]!)),
    ...(firstOfGroups.size < byRoot.flat().length && { mayNeedMoreRuns: true as const }),
  }))
}

function firstPositionFrom(faults: readonly NextFault[], earliest: number): number {
  let low = 0
  let high = faults.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (faults[middle]!.at < earliest) low = middle + 1
    else high = middle
  }
  return low
}

/** `weight` is that of `parent`, which each fault of the group follows. */
function caseOfGroup(parent: Case, weight: number, group: readonly NextFault[]): WeightedCase {
  const cases = group.map((fault) => ({ weight: weight * fault.weight, run: withFault(parent, fault), fault }))
  return { ...cases[0]!, closeStarts: cases.slice(1) }
}

const NO_FAULTS: NextFaults = { faults: [], decidedElsewhere: 0 }

/** Lists the cases that begin with each of `firsts`, which all leave time for a second fault. */
function longerCases(definition: SpaceDefinition, roots: readonly Trace[], firsts: readonly FirstFault[]) {
  const { check, initialState, isUnreduced } = definition
  const latestTrace = cacheSlot<{ readonly index: number; readonly trace: Trace }>()
  const latestSeconds = cacheSlot<{ readonly index: number; readonly seconds: NextFaults }>()
  const traceOfCase = (one: Case): Trace => traceOf(check, initialState(one.seed), one)
  const traceAt = (index: number): Trace => {
    const cached = latestTrace.get()
    if (cached?.index === index) return cached.trace
    return latestTrace.set({ index, trace: traceOfCase(withFault(firsts[index]!.root.of, firsts[index]!.fault)) }).trace
  }
  const periodsOf = (trace: Trace): readonly SettledPeriod[] =>
    settledPeriodsOf(trace, analysisOf(trace).symmetry, earliestAfter(check, trace.of.faults), latestStartIn(trace))
  const seenAfterFirst: SeenStates = new Map()
  const exploredAfterFirst: (readonly SettledPeriod[])[] = []
  /** A state belongs to the first case that reaches it, so every thread looks at all earlier first faults. */
  const exploredAt = (index: number): readonly SettledPeriod[] => {
    if (exploredAfterFirst.length === 0) for (const root of roots) takeSeenPeriods(seenAfterFirst, periodsOf(root))
    while (exploredAfterFirst.length <= index)
      exploredAfterFirst.push(takeSeenPeriods(seenAfterFirst, periodsOf(traceAt(exploredAfterFirst.length))))
    return exploredAfterFirst[index]!
  }
  const faultsAfter = (trace: Trace, earlier: readonly NextFault[], explored: readonly SettledPeriod[]): NextFaults => {
    // A shorter case reports the violation.
    if (trace.run.violation) return NO_FAULTS
    const workloads = earlier.flatMap(({ workload }) => workload ?? [])
    const hitWorkloads = workloads.length === earlier.length ? workloads : undefined
    return nextFaultsOf(trace, isUnreduced ? undefined : { explored, hitWorkloads })
  }
  const secondsAt = (index: number): NextFaults => {
    const cached = latestSeconds.get()
    if (cached?.index === index) return cached.seconds
    const explored = isUnreduced ? [] : exploredAt(index)
    return latestSeconds.set({ index, seconds: faultsAfter(traceAt(index), [firsts[index]!.fault], explored) }).seconds
  }
  /** `seen` has the states of this item, for each number of faults. */
  function* extend(
    root: Case,
    earlier: readonly NextFault[],
    next: NextFaults,
    count: number,
    seen: SeenStates[],
  ): Generator<WeightedCase> {
    const parent = earlier.reduce(withFault, root)
    const weight = earlier.reduce((product, fault) => product * fault.weight, 1)
    if (earlier.length + 1 === count) {
      yield { weight: weight * next.decidedElsewhere }
      for (const group of faultGroupsOf(next.faults)) yield caseOfGroup(parent, weight, group)
      return
    }
    for (const fault of next.faults) {
      const child = withFault(parent, fault)
      if (mayBeFollowed(check, child.faults)) {
        const trace = traceOfCase(child)
        const explored = isUnreduced ? [] : takeSeenPeriods(seen[earlier.length]!, periodsOf(trace))
        yield* extend(root, [...earlier, fault], faultsAfter(trace, [...earlier, fault], explored), count, seen)
      }
    }
  }
  return (index: number, slice: number, count: number): Iterable<WeightedCase> => {
    const { faults, decidedElsewhere } = secondsAt(index)
    const size = Math.ceil(faults.length / SLICES)
    const own = {
      faults: faults.slice(slice * size, (slice + 1) * size),
      decidedElsewhere: slice === 0 ? decidedElsewhere : 0,
    }
    const seen = Array.from({ length: count }, (): SeenStates => new Map())
    return extend(firsts[index]!.root.of, [firsts[index]!.fault], own, count, seen)
  }
}

export function spaceOf(definition: SpaceDefinition): Space {
  const { check, isUnreduced } = definition
  const roots = rootsOf(definition)
  const reductions = isUnreduced ? undefined : { explored: [], hitWorkloads: undefined }
  const byRoot = roots.map((root) => (root.run.violation ? [] : nextFaultsOf(root, reductions).faults))
  const firsts = roots.flatMap((root, index) => byRoot[index]!.map((fault) => ({ root, fault })))
  const groups = roots.flatMap((root, index) => faultGroupsOf(byRoot[index]!).map((group) => ({ root, group })))
  const extensible = firsts.filter(({ fault }) => mayBeFollowed(check, [fault]))
  const withStartups = roots.filter(({ of }) => Object.keys(of.startups).length > 0)
  const levels = [
    { faults: 0, cases: withStartups.length, runs: withStartups.length, items: withStartups.length },
    ...estimatedLevels(check, byRoot).map((level) => ({
      ...level,
      items: level.faults === 1 ? groups.length : extensible.length * SLICES,
    })),
  ]
  const casesAfter = longerCases(definition, roots, extensible)
  const casesOf = (faults: number, position: number): Iterable<WeightedCase> => {
    if (faults === 0) return [{ weight: 1, run: withStartups[position]!.of }]
    if (faults > 1) return casesAfter(Math.floor(position / SLICES), position % SLICES, faults)
    const { root, group } = groups[position]!
    return [caseOfGroup(root.of, 1, group)]
  }
  const itemAt = (index: number): Item => {
    let position = index
    let faults = 0
    while (position >= levels[faults]!.items) position -= levels[faults++]!.items
    return { faults, cases: () => casesOf(faults, position) }
  }
  const digest = sha1(JSON.stringify([byRoot, levels])).slice(0, DIGEST_LENGTH)
  return { roots, firstFaults: groups.map(({ group }) => group[0]!), levels, itemAt, digest }
}
