/**
 * Searches for the remedies with which a Check holds. The advice of its violations is the first set, and ever stronger ones follow. The first
 * set that passes then loses every remedy that it does not need, changes to better remedies, and gains what a slow start needs. A higher
 * rank means a stronger remedy. A slow start is an assumed start-up time for a container whose real one is unknown.
 */

import { groupBy } from '../../../std/group-by.ts'
import { distinctBy, unique } from '../../../std/lists.ts'
import type { Advised } from '../../checks/advice/advise.ts'
import type { ObjectChange } from '../../model/applications/remedy.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { CheckResult, Counterexample } from '../../model/results/check-result.ts'
import type { FixEffect, Unfixed } from '../../model/results/fix-result.ts'
import { REMEDY_NAMES } from '../../model/results/fix-result.ts'
import { remediesFor, targetsIn } from '../remedies/catalogue.ts'
import { declinedFor } from '../remedies/declined.ts'
import { wasDownAtViolation } from '../remedies/down-at-violation.ts'
import type { Remedy, RemedySettings, Target } from '../remedies/remedy.ts'
import { bestSoFar } from './best-so-far.ts'
import { brokenExpectationsOf, newProblems, type Problem, problemsOfCheck, problemText } from './problems.ts'
import {
  changesOf,
  type Minimized,
  type RemedySet,
  remediedTargets,
  type SearchOutcome,
  seedsFrom,
} from './search-outcome.ts'

/** The input of the search for the remedies of one Check. */
export interface CheckSearch {
  readonly manifests: readonly Manifest[]
  readonly seed: number
  readonly settings: RemedySettings
  /** The result without remedies. */
  readonly before: CheckResult
  /** For each violation of `before`. */
  readonly advised: readonly Advised[]
  /** Runs the whole Check with plain stand-ins, or only the given counterexample. Returns a reason if the changes cannot be tested. */
  readonly simulate: (changes: readonly ObjectChange[], seed: number, only?: Counterexample) => CheckResult | string
  /** Runs the whole Check, and also tries the other ordinary programs. */
  readonly simulateAllPrograms: (changes: readonly ObjectChange[]) => CheckResult | string
  /** Says why it is no evidence that the Check holds with these changes, such as that a step has lost its effect. */
  readonly whyUntested?: (changes: readonly ObjectChange[]) => string | undefined
  readonly onBest?: ((text: string) => void) | undefined
}

/** A trial is a replay of a counterexample, or the whole Check with one seed. No set is begun after this many of each. */
const MAX_TRIALS = { replays: 80, wholeChecks: 24 }

const HIGHEST_RANK = 3

const suggestedBy = ({ advised }: CheckSearch): readonly Remedy['remedy'][] =>
  advised.flatMap(({ suggested }) => suggested)

/** The advice of all violations. What the catalogue lacks has no rank, so it is tried only where it was advised. */
function advisedSet({ advised }: CheckSearch, catalogue: RemedySet): RemedySet {
  const strongestFirst = advised.flatMap(({ remedies }) => remedies).toSorted((a, b) => b.strength - a.strength)
  return distinctBy(strongestFirst, ({ remedy, slot, summary }) => (remedy === 'edit' ? summary : slot)).map(
    ({ needsDecision, ...one }) => {
      const remedy = REMEDY_NAMES.find((name) => name === one.remedy)
      const listed = catalogue.find(({ slot, strength }) => slot === one.slot && strength === one.strength)
      // The Check states the load, so a number of replicas that follows from it needs no decision.
      return (
        listed ?? {
          ...one,
          remedy: remedy ?? 'edit',
          rank: undefined,
          ...(!remedy && needsDecision && { needsDecision }),
        }
      )
    },
  )
}

/** For each slot, the first remedy of the highest rank up to `limit`. */
function upToRank(catalogue: RemedySet, limit: number): RemedySet {
  const allowed = catalogue.filter(({ rank }) => rank !== undefined && rank <= limit)
  return [...groupBy(allowed, ({ slot }) => slot).values()].flatMap((same) => same.slice(-1))
}

const keyOf = (set: RemedySet): string => set.map(({ slot, summary }) => slot + summary).join('\n')

/** The sets without replicas are for a cluster or a quota that has no room for them. */
function candidateSets(
  catalogue: RemedySet,
  advised: RemedySet,
  suggested: readonly Remedy['remedy'][],
): readonly RemedySet[] {
  const ranked = Array.from({ length: HIGHEST_RANK + 1 }, (_item, rank) => upToRank(catalogue, rank))
  const others = ranked[0]!.filter(({ slot }) => advised.every((one) => one.slot !== slot))
  const sets = [
    advised,
    advised.some(({ rank }) => rank === undefined) ? [...others, ...advised] : [],
    upToRank(catalogue, 0).filter(({ remedy }) => suggested.includes(remedy)),
    ...ranked.flatMap((set) => [set, set.filter(({ remedy }) => remedy !== 'replicas')]),
    ...ranked.flatMap((set) => [...groupBy(set, ({ remedy }) => remedy).values()]),
  ]
  return distinctBy(sets, keyOf).filter((set) => set.length > 0)
}

interface Judge {
  /** The result with the first seed, if the set passes. */
  readonly passing: (set: RemedySet) => CheckResult | undefined
  readonly isExhausted: () => boolean
  readonly count: () => number
  /** What went wrong with a set, other than a violation. */
  readonly obstacles: ReadonlySet<string>
}

function judgeOf({ before, seed: firstSeed, simulate, whyUntested, onBest }: CheckSearch): Judge {
  const offer = bestSoFar(onBest)
  const known = problemsOfCheck(before)
  const counts = { replays: 0, wholeChecks: 0 }
  const obstacles = new Set<string>()
  const verdicts = new Map<string, CheckResult | undefined>()
  let { counterexample } = before
  const isBroken = (result: CheckResult | string): boolean =>
    typeof result !== 'string' && brokenExpectationsOf(result).length > 0
  const wholeCheck = (set: RemedySet, seed: number): CheckResult | undefined => {
    counts.wholeChecks++
    const result = simulate(changesOf(set), seed)
    if (typeof result === 'string') return void obstacles.add(result)
    counterexample = result.counterexample ?? counterexample
    const problems = problemsOfCheck(result)
    const added: readonly Problem[] = isBroken(result) ? [] : newProblems(problems, known)
    // If the remedies take away the effect of a step, that says more than the inconclusive verdict which follows from it.
    const lostEffect =
      added[0] && result.findings.some(({ isInconclusive }) => isInconclusive) && whyUntested?.(changesOf(set))
    if (added[0]) obstacles.add(lostEffect || `the remedies bring a new problem: ${problemText(added[0])}`)
    return added.length === 0 && !problems.some(({ isFailure }) => isFailure) ? result : undefined
  }
  const judge = (set: RemedySet): CheckResult | undefined => {
    // The replay can only reject a set. It names Pods, which a changed template renames, so it may test nothing.
    if (counterexample) counts.replays++
    if (counterexample && isBroken(simulate(changesOf(set), counterexample.seed, counterexample))) return undefined
    const [first, second] = seedsFrom(firstSeed)
    offer(set, 1, 'not verified yet')
    const result = wholeCheck(set, first)
    const objection = result && whyUntested?.(changesOf(set))
    if (objection) return void obstacles.add(objection)
    if (result) offer(set, 0, 'the Check holds with one seed')
    // The set must pass with both seeds, and the result with the first is returned.
    return result && wholeCheck(set, second) && result
  }
  return {
    passing(set) {
      if (set.length > 0 && !verdicts.has(keyOf(set))) verdicts.set(keyOf(set), judge(set))
      return verdicts.get(keyOf(set))
    },
    isExhausted: () => counts.replays >= MAX_TRIALS.replays || counts.wholeChecks >= MAX_TRIALS.wholeChecks,
    count: () => counts.replays + counts.wholeChecks,
    obstacles,
  }
}

/** Smaller sets and sets with a milder remedy, beginning with those that drop the most. */
function* simplerSets(set: RemedySet, catalogue: RemedySet): Generator<RemedySet> {
  const byWorkload = [...groupBy(set, ({ workload }) => workload).values()]
  const byName = [...groupBy(set, ({ remedy }) => remedy).values()]
  const without = (dropped: RemedySet): RemedySet => set.filter((remedy) => !dropped.includes(remedy))
  const parts = [...byWorkload, ...byName].filter((part) => part.length < set.length)
  yield* parts
  yield* parts.map(without)
  yield* set.map((remedy) => without([remedy]))
  for (const remedy of set) {
    const milder = catalogue.filter(
      ({ slot, rank }) => slot === remedy.slot && rank !== undefined && rank < (remedy.rank ?? 0),
    )
    yield* milder.map((one) => set.map((held) => (held === remedy ? one : held)))
  }
}

function minimize(judge: Judge, set: RemedySet, catalogue: RemedySet): Minimized {
  for (const simpler of simplerSets(set, catalogue)) {
    if (judge.isExhausted()) return { set, isMinimal: false }
    if (judge.passing(simpler)) return minimize(judge, simpler, catalogue)
  }
  return { set, isMinimal: true }
}

/** Lower is better. What the cause points to comes first, and then what needs no resources. */
const costOf = ({ remedy }: Remedy, suggested: readonly Remedy['remedy'][]): number =>
  (remedy === 'edit' || suggested.includes(remedy) ? 0 : 2) + (remedy === 'replicas' ? 1 : 0)

/** Sets of the same size in which one remedy has given way to a better one for its workload, beginning with the best. */
function betterSets(
  set: RemedySet,
  catalogue: RemedySet,
  suggested: readonly Remedy['remedy'][],
): readonly RemedySet[] {
  const unused = catalogue
    .filter(({ rank, slot }) => rank !== undefined && set.every((held) => held.slot !== slot))
    .filter(({ rank, remedy }) => rank === 0 || suggested.includes(remedy))
    .toSorted((a, b) => costOf(a, suggested) - costOf(b, suggested))
  return unused.flatMap((better) =>
    set
      .filter((held) => held.workload === better.workload && costOf(better, suggested) < costOf(held, suggested))
      .map((worse) => set.map((held) => (held === worse ? better : held))),
  )
}

function bestOf(
  judge: Judge,
  passing: RemedySet,
  catalogue: RemedySet,
  suggested: readonly Remedy['remedy'][],
): Minimized {
  const smallest = minimize(judge, passing, catalogue)
  const better = betterSets(smallest.set, catalogue, suggested).find(
    (set) => !judge.isExhausted() && judge.passing(set),
  )
  return better ? bestOf(judge, better, catalogue, suggested) : smallest
}

interface ProgramOutcome extends Minimized {
  /** What the programs must do for the Check to hold with the set, as the verdicts say it. */
  readonly conditions: readonly string[]
  readonly trials: number
}

/**
 * Adds what the set needs with other programs than plain stand-ins, such as a readiness probe for one that takes time to start. A condition
 * that no remedy removes stays, such as that a server does not need its only database. Undefined if those runs find a counterexample.
 */
function forOrdinaryPrograms(
  search: CheckSearch,
  plain: Judge,
  catalogue: RemedySet,
  best: Minimized,
): ProgramOutcome | undefined {
  const tried = new Map<string, readonly string[] | undefined>()
  const conditionsOf = (set: RemedySet): readonly string[] | undefined => {
    if (!tried.has(keyOf(set))) {
      const result = search.simulateAllPrograms(changesOf(set))
      const holds = typeof result !== 'string' && result.expectations.every(({ verdict }) => verdict === 'held')
      tried.set(keyOf(set), holds ? unique(result.expectations.flatMap(({ onlyIf = [] }) => onlyIf)) : undefined)
    }
    return tried.get(keyOf(set))
  }
  const additions = catalogue.filter(
    ({ workload, slot }) =>
      best.set.some((held) => held.workload === workload) && best.set.every((held) => held.slot !== slot),
  )
  const probes = upToRank(additions, 0).filter(({ remedy }) => remedy === 'readiness-probe')
  let chosen = best.set
  const first = conditionsOf(chosen)
  if (!first) return undefined
  let conditions = first
  for (const added of [probes, upToRank(additions, 0), upToRank(additions, 1)]) {
    if (conditions.length === 0) break
    const set = [...added, ...best.set]
    const remaining = conditionsOf(set)
    if (!remaining || remaining.length >= conditions.length || !plain.passing(set)) continue
    chosen = set
    conditions = remaining
  }
  const both: Judge = {
    ...plain,
    passing: (set) => {
      const result = plain.passing(set)
      return result && conditionsOf(set)?.every((one) => conditions.includes(one)) ? result : undefined
    },
  }
  const minimized = chosen === best.set ? best : bestOf(both, chosen, catalogue, suggestedBy(search))
  return { ...minimized, conditions, trials: tried.size }
}

const effectsOf = (before: CheckResult): readonly FixEffect[] =>
  brokenExpectationsOf(before).map((expectation) => ({
    type: 'expectation',
    expectation,
    before: 'broken',
    after: 'held',
  }))

function unfixedOf(before: CheckResult, targets: readonly Target[], tried: RemedySet, judge: Judge): Unfixed {
  const outcome = tried.length > 0 ? 'no remedy passes' : 'the catalogue has no remedy for its workloads'
  return {
    object: `Check ${before.name}`,
    failing: brokenExpectationsOf(before),
    reason: [
      judge.isExhausted() ? `${outcome} within ${judge.count()} trials` : outcome,
      ...judge.obstacles,
      ...targets.flatMap(declinedFor).map(({ message }) => message),
    ].join('; '),
    tried: unique(
      upToRank(
        tried.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0)),
        HIGHEST_RANK,
      ).map(({ summary }) => summary),
    ),
  }
}

function outcomeWith(
  search: CheckSearch,
  judge: Judge,
  targets: readonly Target[],
  catalogue: RemedySet,
  passing: RemedySet,
): SearchOutcome | undefined {
  const suggested = suggestedBy(search)
  const best = bestOf(judge, passing, catalogue, suggested)
  const remedied = remediedTargets(targets, best.set)
  const completed = forOrdinaryPrograms(search, judge, catalogue, best)
  if (!completed) return undefined
  const { set, isMinimal, conditions, trials } = completed
  const after = judge.passing(set)
  if (!after) return undefined
  // The finding or a slower program may call for a remedy that this fix does not use.
  const wanted: readonly Remedy['remedy'][] = conditions.length > 0 ? [...suggested, 'readiness-probe'] : suggested
  const declined = remedied.flatMap(declinedFor).filter(({ remedy }) => remedy && wanted.includes(remedy))
  return {
    remedies: catalogue.filter((remedy) => set.includes(remedy)),
    remaining: problemsOfCheck(after),
    effects: effectsOf(search.before),
    unfixed: [],
    isMinimal,
    trials: judge.count() + trials,
    assumptions: after.assumptions,
    caveats: [
      ...declined.map(({ message }) => `${message}.`),
      ...conditions.map((clause) => `With this fix, the Check holds only if ${clause}.`),
    ],
  }
}

export function searchCheckRemedies(search: CheckSearch): SearchOutcome {
  const { before, manifests } = search
  const targets = targetsIn(manifests, search.settings).map((target) => ({
    ...target,
    mustStayUp: wasDownAtViolation(target, before),
  }))
  const isHidden = search.advised.some(({ advice }) => advice.hiddenCause !== undefined)
  const listed = targets.flatMap(remediesFor).filter(({ remedy }) => !isHidden || remedy !== 'replicas')
  const advised = advisedSet(search, listed)
  const catalogue = unique([...listed, ...advised])
  const judge = judgeOf(search)
  const tried: Remedy[] = []
  for (const candidate of candidateSets(catalogue, advised, suggestedBy(search))) {
    if (judge.isExhausted()) break
    tried.push(...candidate)
    const outcome = judge.passing(candidate) && outcomeWith(search, judge, targets, catalogue, candidate)
    if (outcome) return outcome
  }
  const unfixed = [unfixedOf(before, targets, tried, judge)]
  const remaining = problemsOfCheck(before)
  return { remedies: [], remaining, effects: [], unfixed, isMinimal: true, trials: judge.count(), assumptions: [] }
}
