/**
 * Searches for the remedies with which an application passes its scenarios. Workloads are mostly independent, so each trial tests a remedy
 * for every one of them. The set first grows by the symptoms of each trial, then loses what does harm, and then what is not needed.
 */
import type { AssumedProgram, ImageRule } from '../../../images/registry/image-settings.ts'
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import type { ObjectChange } from '../../model/applications/remedy.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ApplicationResult } from '../../model/results/report.ts'
import { remediesFor, targetsIn } from '../remedies/catalogue.ts'
import type { Remedy, RemedySettings } from '../remedies/remedy.ts'
import { addresses, type Symptom } from '../remedies/treatments.ts'
import { bestSoFar, type OfferSet } from './best-so-far.ts'
import { newProblems, type Problem, problemsOfApplication, problemText } from './problems.ts'
import { effectsOf, missingObjectCaveats, unfixedOf } from './scenario-effects.ts'
import {
  changesOf,
  type Minimized,
  type RemedySet,
  remediedTargets,
  type SearchOutcome,
  type SlowStartOutcome,
  seedsFrom,
} from './search-outcome.ts'
import { instantStartCaveat, type SlowStart, slowStartCaveat, slowStartsOf } from './slow-start.ts'

export interface ScenarioSearch {
  readonly manifests: readonly Manifest[]
  readonly seed: number
  readonly settings: RemedySettings
  /** The image rules of the Config. */
  readonly images: readonly ImageRule[]
  /** @param assumed Facts about programs, which complete the image rules of the Config. */
  readonly simulate: (
    changes: readonly ObjectChange[],
    seed: number,
    assumed?: readonly AssumedProgram[],
  ) => ApplicationResult
  /** The keys of the problems that the user has accepted. They get no remedy. */
  readonly accepted: ReadonlySet<string>
  readonly onBest?: ((text: string) => void) | undefined
}

/** No further remedy is added or dropped after this many trials. */
const MAX_TRIALS_TO_GROW = 12
const MAX_TRIALS = 40

/** Simulates each set once for each seed. */
interface Trials {
  readonly seeds: readonly [number, number]
  readonly resultOf: (set: RemedySet, seed: number) => ApplicationResult
  readonly problemsOf: (set: RemedySet, seed: number) => readonly Problem[]
  readonly count: () => number
}

/** A set counts if it removes a failure and brings no new problem. */
function offerTrial(offer: OfferSet, set: RemedySet, result: ApplicationResult, without: ApplicationResult): void {
  const before = problemsOfApplication(without)
  const after = problemsOfApplication(result)
  const all = before.filter(({ isFailure }) => isFailure).length
  const left = after.filter(({ isFailure }) => isFailure).length
  if (left < all && newProblems(after, before).length === 0) offer(set, left, `${left} of ${all} failures left`)
}

function trialsOf({ simulate, seed: firstSeed, onBest }: ScenarioSearch, catalogue: RemedySet): Trials {
  const results = new Map<string, ApplicationResult>()
  const offer = bestSoFar(onBest)
  const resultOf = (set: RemedySet, seed: number): ApplicationResult => {
    const ordered = catalogue.filter((remedy) => set.includes(remedy))
    const key = `${seed}: ${ordered.map((remedy) => catalogue.indexOf(remedy))}`
    if (results.has(key)) return results.get(key)!
    const result = simulate(changesOf(ordered), seed)
    results.set(key, result)
    if (onBest && seed === firstSeed) offerTrial(offer, ordered, result, resultOf([], seed))
    return result
  }
  return {
    seeds: seedsFrom(firstSeed),
    resultOf,
    problemsOf: (set, seed) => problemsOfApplication(resultOf(set, seed)),
    count: () => results.size,
  }
}

/** The problems that `set` has and `reference` has with neither seed. */
function worsened(trials: Trials, set: RemedySet, reference: RemedySet, seed: number): readonly Problem[] {
  const [first, second] = trials.seeds
  const added = newProblems(trials.problemsOf(set, seed), trials.problemsOf(reference, first))
  return added.length > 0 && seed === second ? newProblems(added, trials.problemsOf(reference, second)) : added
}

/** The result of `worsened` for the first seed with which it finds a problem. */
function worsenedWithAnySeed(trials: Trials, set: RemedySet, reference: RemedySet): readonly Problem[] {
  const withFirst = worsened(trials, set, reference, trials.seeds[0])
  return withFirst.length > 0 ? withFirst : worsened(trials, set, reference, trials.seeds[1])
}

const concerns = ({ workload, changes }: Remedy, { object }: Problem): boolean =>
  object === workload ||
  changes.some((one) => object === titleOf(one.type === 'set' ? one.target : { ...one.beside, object: one.object }))

/** For each symptom, the first remedy that addresses it and is stronger than what its slot holds. */
function nextRemedies(catalogue: RemedySet, set: RemedySet, problems: readonly Problem[]): RemedySet {
  const isStronger = (remedy: Remedy): boolean =>
    set.every((held) => held.slot !== remedy.slot || catalogue.indexOf(held) < catalogue.indexOf(remedy))
  const next = (object: string | undefined, symptom: Symptom): Remedy | undefined =>
    catalogue.find((remedy) => remedy.workload === object && addresses(remedy, symptom) && isStronger(remedy))
  const found = problems.flatMap(({ object, symptom }) => (symptom && next(object, symptom)) ?? [])
  return [...groupBy(found, ({ slot }) => slot).values()].flatMap((same) => same.slice(0, 1))
}

/** Returns each set that was tried, beginning with `start`. */
function grow(
  trials: Trials,
  catalogue: RemedySet,
  accepted: ReadonlySet<string>,
  start: RemedySet = [],
): readonly RemedySet[] {
  const before = trials.problemsOf(start, trials.seeds[0])
  const history = [start]
  const additionsTo = (set: RemedySet, seed: number): RemedySet => {
    const problems = trials.problemsOf(set, seed).filter(({ key }) => !accepted.has(key))
    const added = newProblems(problems, before)
    const open = problems.filter((problem) => problem.isFailure || added.includes(problem))
    // A workload that has no remedy yet and fails only with the second seed is not among the reported failures.
    const isInScope = ({ object }: Problem): boolean =>
      seed === trials.seeds[0] || set.some(({ workload }) => workload === object)
    return nextRemedies(catalogue, set, open.filter(isInScope))
  }
  while (trials.count() < MAX_TRIALS_TO_GROW) {
    const set = history.at(-1) ?? start
    const withFirst = additionsTo(set, trials.seeds[0])
    const additions = withFirst.length > 0 || set.length === 0 ? withFirst : additionsTo(set, trials.seeds[1])
    if (additions.length === 0) break
    history.push([...set.filter(({ slot }) => additions.every((one) => one.slot !== slot)), ...additions])
  }
  return history
}

interface Harmless {
  readonly set: RemedySet
  /** For a workload that lost remedies, the reason. */
  readonly harms: ReadonlyMap<string, string>
}

/** The problems that the set removes with the first seed only. */
function removedByLuck(trials: Trials, set: RemedySet): readonly Problem[] {
  const [first, second] = trials.seeds
  const withSecond = newProblems(trials.problemsOf(set, second), trials.problemsOf(set, first))
  return withSecond.filter(({ key }) => trials.problemsOf([], first).some((old) => old.key === key))
}

/** The remedy to take back for each problem. One that needs room in the cluster is the first suspect. */
function blame(set: RemedySet, problems: readonly Problem[]): ReadonlyMap<Remedy, Problem> {
  const likeliest = (suspects: RemedySet, problem: Problem): readonly (readonly [Remedy, Problem])[] => {
    const suspect = suspects.findLast(({ remedy }) => remedy === 'replicas') ?? suspects.at(-1)
    return suspect ? [[suspect, problem]] : []
  }
  const blamed = problems.flatMap((problem) =>
    likeliest(
      set.filter((remedy) => concerns(remedy, problem)),
      problem,
    ),
  )
  return new Map(
    blamed.length > 0 ? blamed.toReversed() : problems.slice(0, 1).flatMap((first) => likeliest(set, first)),
  )
}

/** Takes remedies back until no new problem is left, and no success depends on the seed. */
function withoutHarm(trials: Trials, grown: RemedySet): Harmless {
  const harms = new Map<string, string>()
  let set = grown
  while (set.length > 0) {
    const brought = worsenedWithAnySeed(trials, set, [])
    const problems = brought.length > 0 ? brought : removedByLuck(trials, set)
    if (problems.length === 0) break
    const outcome = brought.length > 0 ? 'bring a new problem' : 'pass with one seed only'
    const blamed = blame(set, problems)
    for (const [{ workload }, problem] of blamed)
      harms.set(workload, harms.get(workload) ?? `the remedies ${outcome}: ${problemText(problem)}`)
    // Once the trials are used up, all remedies are dropped, because the rest could not be verified.
    set = set.filter((remedy) => !blamed.has(remedy) && trials.count() < MAX_TRIALS)
  }
  return { set, harms }
}

/** Drops one remedy of each workload in every trial, until each that is left has been shown to be needed. */
function minimize(trials: Trials, start: RemedySet, kept: RemedySet = []): Minimized {
  let set = start
  const needed = new Set<Remedy>()
  const without = (dropped: RemedySet): RemedySet => set.filter((remedy) => !dropped.includes(remedy))
  /** The candidates whose workloads are no worse if all are dropped. */
  const dispensable = (candidates: RemedySet): RemedySet => {
    const added = worsenedWithAnySeed(trials, without(candidates), start)
    if (added.length === 0) return candidates
    const others = candidates.filter((remedy) => !added.some((problem) => concerns(remedy, problem)))
    if (candidates.length === 1 || others.length === 0) {
      for (const remedy of candidates) needed.add(remedy)
      return []
    }
    // If the harm is to another workload, each candidate needs a trial of its own.
    if (others.length === candidates.length) return dispensable(candidates.slice(0, 1))
    for (const remedy of candidates) if (!others.includes(remedy)) needed.add(remedy)
    return dispensable(others)
  }
  while (trials.count() < MAX_TRIALS) {
    const open = set.filter((remedy) => !needed.has(remedy) && !kept.includes(remedy))
    if (open.length === 0) return { set, isMinimal: true }
    const dropped = dispensable([...groupBy(open, ({ workload }) => workload).values()].flatMap((own) => own.slice(-1)))
    set = without(dropped)
    // A remedy may have been needed only because of one that is now gone.
    for (const remedy of set) if (dropped.some(({ workload }) => workload === remedy.workload)) needed.delete(remedy)
  }
  return { set, isMinimal: set.every((remedy) => needed.has(remedy) || kept.includes(remedy)) }
}

/** Adds what the set needs if its servers take time to start. The larger set must be as good with either start-up. */
function withSlowStart(
  search: ScenarioSearch,
  trials: Trials,
  catalogue: RemedySet,
  { set, isMinimal }: Minimized,
  starts: readonly SlowStart[],
): SlowStartOutcome {
  const unchanged = { set, isMinimal, assumptions: [], caveats: [], trials: 0 }
  if (starts.length === 0) return unchanged
  const programs = starts.map(({ program }) => program)
  const slow = trialsOf(
    { ...search, onBest: undefined, simulate: (changes, seed) => search.simulate(changes, seed, programs) },
    catalogue,
  )
  const isSlow = (title: string | undefined): boolean => programs.some(({ workload }) => workload === title)
  const known = trials.seeds.flatMap((seed) => trials.problemsOf(set, seed))
  const ignored = new Set([...search.accepted, ...known.map(({ key }) => key)])
  const candidates = catalogue.filter(({ workload }) => isSlow(workload))
  const larger = minimize(slow, grow(slow, candidates, ignored, set).at(-1) ?? set, set)
  const [problem] = [
    ...slow.seeds
      .flatMap((seed) => slow.problemsOf(larger.set, seed))
      .filter(({ key, object }) => !ignored.has(key) && isSlow(object)),
    ...worsenedWithAnySeed(trials, larger.set, set),
  ]
  if (problem) {
    const caveat = instantStartCaveat(starts, `the search ended at ${problemText(problem)}`)
    return { ...unchanged, caveats: [caveat], trials: slow.count() }
  }
  return {
    set: larger.set,
    isMinimal: isMinimal && larger.isMinimal,
    assumptions: starts.map(({ assumption }) => assumption),
    caveats: [slowStartCaveat(starts)],
    trials: slow.count(),
  }
}

export function searchScenarioRemedies(search: ScenarioSearch): SearchOutcome {
  const { manifests, seed, accepted } = search
  const targets = targetsIn(manifests, search.settings)
  const catalogue = targets.flatMap(remediesFor)
  const trials = trialsOf(search, catalogue)
  const history = grow(trials, catalogue, accepted)
  const harmless = withoutHarm(trials, history.at(-1) ?? [])
  const smallest = minimize(trials, harmless.set)
  const remedied = remediedTargets(targets, smallest.set)
  const starts = remedied.flatMap((target) => slowStartsOf(target, search.images))
  const { set, isMinimal, ...slow } = withSlowStart(search, trials, catalogue, smallest, starts)
  const after = trials.resultOf(set, seed)
  const tried = unique(history.flat()).filter((remedy) => !set.includes(remedy))
  return {
    remedies: catalogue.filter((remedy) => set.includes(remedy)),
    remaining: trials.problemsOf(set, seed),
    effects: effectsOf(trials.resultOf([], seed), after, targets, set),
    unfixed: unfixedOf({ after, targets, accepted, tried, harms: harmless.harms }),
    isMinimal,
    trials: trials.count() + slow.trials,
    assumptions: [...after.assumptions, ...slow.assumptions],
    caveats: [...slow.caveats, ...missingObjectCaveats(after)],
  }
}
