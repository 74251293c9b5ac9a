/**
 * All runs of a check: first some in which nothing goes wrong, then others in which something does. What breaks an expectation is made as small
 * as it can be.
 */
import fc from 'fast-check'
import type { Millis } from '../../std/time.ts'
import type { CheckFile, Expectation, FaultWish } from './check-file.ts'
import { comesBetween, victimsOf } from './faults.ts'
import { type Act, type Blows, type Done, type InitialState, type Outcome, tryOnce } from './run.ts'

export interface Broken {
  readonly expectation: Expectation
  readonly seed: number
  /** How long after the beginning. */
  readonly at: Millis
  readonly why: string
  /** What was done and went wrong before. */
  readonly done: readonly Done[]
  readonly shared: Outcome['shared']
}

export interface Trials {
  readonly runs: number
  readonly broken: Broken | undefined
  /** In how many runs each expectation could have been broken, or was seen. */
  readonly reached: readonly number[]
}

export interface TrialTask {
  readonly check: CheckFile
  /** The cluster of a seed with everything in it. */
  readonly begin: (seed: number) => InitialState
  readonly runs: number
  readonly seed: number
  readonly onRun?: (runs: number) => void
}

/** So many clusters are tried; beyond that, runs differ in what goes wrong. */
const CLUSTERS = 4

const MOST_SHRINKS = 80

const SHORTEST: Millis = 1000

const blowsOf = ({ kinds, most, longest }: FaultWish, lasts: Millis): fc.Arbitrary<Blows> =>
  fc.array(
    fc.record({
      after: fc.nat(lasts),
      fault: fc.constantFrom(...kinds),
      victim: fc.nat(999),
      lasts: fc.integer({ min: Math.min(SHORTEST, longest), max: longest }),
    }),
    { minLength: 1, maxLength: most },
  )

function brokenIn({ check, begin }: TrialTask, seed: number, { standings, done, shared }: Outcome): Broken | undefined {
  const index = standings.findIndex(({ broken }) => broken !== undefined)
  if (index < 0) return undefined
  const { at, why } = standings[index]!.broken!
  return { expectation: check.expect[index]!, seed, at: at - begin(seed).world.now, why, done, shared }
}

export function tryCheck(task: TrialTask): Trials {
  const { check, begin, runs: wanted, seed: first } = task
  const reached = check.expect.map(() => 0)
  let runs = 0
  const play = (seed: number, blows: Blows): Broken | undefined => {
    const outcome = tryOnce(check, begin(seed), blows)
    if (blows.length === 0) aims.push(...aimsAt(task, seed, outcome.acts))
    for (const [index, { isReached }] of outcome.standings.entries()) if (isReached) reached[index]!++
    runs++
    task.onRun?.(runs)
    return brokenIn(task, seed, outcome)
  }
  const seeds = Array.from({ length: Math.min(CLUSTERS, wanted) }, (_none, index) => first + index)
  const aims: Aim[] = []
  for (const seed of seeds) {
    const broken = play(seed, [])
    if (broken) return { runs, broken, reached }
  }
  if (!check.faults || wanted <= CLUSTERS) return { runs, broken: undefined, reached }
  const left = wanted - seeds.length
  const aimed = spread(aims, left - (left >> 2))
  for (const { seed, blows } of aimed) {
    const broken = play(seed, blows)
    if (broken) return { runs, broken, reached }
  }
  return { ...searched(task, seeds, left - aimed.length, play), runs, reached }
}

/** Blows of which one knows when they hurt. */
interface Aim {
  readonly seed: number
  readonly blows: Blows
}

/** Each who wrote something in peace is struck right after it, before they can do what comes next. */
const aimsAt = ({ check, begin }: TrialTask, seed: number, acts: readonly Act[]): readonly Aim[] =>
  (check.faults?.kinds ?? []).filter(comesBetween).flatMap((fault) => {
    const victims = victimsOf(begin(seed).world, fault)
    return acts
      .filter(({ by }) => victims.includes(by))
      .map(({ at, by }) => ({ seed, blows: [{ after: at + 1, fault, victim: by, lasts: SHORTEST }] }))
  })

/** At most so many, from everywhere among them. */
const spread = <T>(all: readonly T[], most: number): readonly T[] =>
  all.length <= most
    ? all
    : Array.from({ length: most }, (_none, index) => all[Math.floor((index * all.length) / most)]!)

type Play = (seed: number, blows: Blows) => Broken | undefined

function searched(
  { check, seed }: TrialTask,
  seeds: readonly number[],
  runs: number,
  play: Play,
): Pick<Trials, 'broken'> {
  let smallest: Broken | undefined
  let shrinksLeft = MOST_SHRINKS
  const holds = (of: number, blows: Blows): boolean => {
    if (smallest && shrinksLeft-- <= 0) return true
    const broken = play(of, blows)
    smallest = broken ?? smallest
    return broken === undefined
  }
  const details = fc.check(fc.property(fc.constantFrom(...seeds), blowsOf(check.faults!, check.lasts), holds), {
    numRuns: runs,
    seed,
  })
  if (details.failed && !details.counterexample) throw details.errorInstance
  return { broken: smallest }
}
