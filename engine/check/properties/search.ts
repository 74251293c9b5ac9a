/**
 * Randomised fault search. Each run injects random actions while checking invariants, then heals all faults and checks
 * that the cluster recovers. A counterexample is shrunk and printed for replay.
 *
 * Left out: exhaustive state exploration.
 */

import type { Fact } from '../../cluster/fact.ts'
import type { World } from '../../cluster/world.ts'
import { simplify } from '../../search/shrink.ts'
import { type Millis, minutes } from '../../std/time.ts'
import {
  actMonitored,
  type MonitoredRun,
  pendingLiveness,
  runMonitored,
  startMonitoring,
  withExercised,
} from './monitor.ts'
import { actionsOfRun, generate, type Plan, type PlanSpace, planOf, shrinkPlan } from './plan.ts'
import type { Property, PropertyIndex, PropertyViolation } from './property.ts'
import { indexProperties } from './property.ts'

export type { Plan, PlannedAction } from './plan.ts'

export interface SearchTask extends PlanSpace {
  /** Builds the initial world for a seed. */
  readonly begin: (seed: number) => World
  readonly properties: readonly Property[]
  /** The facts that start the recovery phase. By default all faults are healed. */
  readonly recovery?: readonly Fact[]
  readonly runs: number
  /** The maximum number of shrink attempts. Each is a full run. */
  readonly maxShrinks?: number
  /** Called after each run, including shrink runs. */
  readonly onRun?: (runs: number) => void
}

export interface Counterexample {
  /** The number of the run that failed, from 0. */
  readonly run?: number
  readonly seed: number
  readonly plan: Plan
  readonly broken: readonly PropertyViolation[]
  /** The number of shrink steps. */
  readonly shrinks: number
}

/** Plain data that adds up over runs, threads and shards. Runs for shrinking are not counted. */
export interface SearchTotals {
  readonly runs: number
  readonly facts: number
  /** In how many runs each property was exercised or reached, and each fault fired. See coverage.ts. */
  readonly seen: Readonly<Record<string, number>>
}

export interface SearchReport extends SearchTotals {
  readonly found: Counterexample | undefined
}

const HEAL_ALL: readonly Fact[] = [{ type: 'faults/healed' }]

/** The recovery deadline: the longest `within`. */
const recoveryDeadlineOf = (index: PropertyIndex): Millis =>
  Math.max(minutes(1), ...index.eventually.map(({ within }) => within))

/** One run: the actions, then recovery and the liveness properties. */
export function runPlan(
  index: PropertyIndex,
  world: World,
  plan: Plan,
  recovery: readonly Fact[] = HEAL_ALL,
): MonitoredRun {
  let monitored = startMonitoring(world)
  for (const { after, fact } of plan) {
    monitored = runMonitored(index, monitored, monitored.world.now + after)
    if (monitored.broken.length > 0) return monitored
    monitored = actMonitored(index, monitored, fact)
  }
  return recover(
    index,
    recovery.reduce((reached, fact) => actMonitored(index, reached, fact), monitored),
  )
}

const NO_EXCEPTIONS = {
  object: 'the engine',
  sentence: 'the engine handles every action without throwing',
  because: 'an exception is a bug in the engine, and this plan reproduces it',
}

/** An exception is reported as a violation. */
function runPlanCatching(index: PropertyIndex, world: World, plan: Plan, recovery?: readonly Fact[]): MonitoredRun {
  try {
    return runPlan(index, world, plan, recovery)
  } catch (thrown) {
    const says = thrown instanceof Error ? thrown.message : String(thrown)
    return { ...startMonitoring(world), broken: [{ ...NO_EXCEPTIONS, says, at: world.now }] }
  }
}

/** Polls, because the cluster may recover long before the deadline. */
function recover(index: PropertyIndex, monitored: MonitoredRun): MonitoredRun {
  const end = monitored.world.now + recoveryDeadlineOf(index)
  const strict = index.eventually.filter(({ hasOwnDeadline }) => hasOwnDeadline)
  const deadlines = new Map(strict.map(({ eventually, within }) => [eventually, monitored.world.now + within]))
  let state = monitored
  for (
    let pending = pendingLiveness(index, state.world);
    state.broken.length === 0;
    pending = pendingLiveness(index, state.world)
  ) {
    if (pending.length === 0) return state
    state = withExercised(state, pending)
    const { now } = state.world
    const late = pending.filter(({ sentence }) => now >= (deadlines.get(sentence) ?? end))
    if (late.length > 0) return { ...state, broken: late }
    const next = Math.min(end, ...[...deadlines.values()].filter((deadline) => deadline > now))
    state = waitFor(index, state, pending[0]!.sentence, next)
  }
  return state
}

/** Polls only one property that is false, because the others cannot end the run until it holds. */
function waitFor(index: PropertyIndex, monitored: MonitoredRun, sentence: string, end: Millis): MonitoredRun {
  const awaited = index.eventually.find(({ eventually }) => eventually === sentence)!
  let state = monitored
  do state = runMonitored(index, state, Math.min(end, state.world.now + 1000))
  while (state.broken.length === 0 && state.world.now < end && awaited.broken(state.world).length > 0)
  return state
}

const MAX_SHRINKS = 200

export const NO_TOTALS: SearchTotals = { runs: 0, facts: 0, seen: {} }

const totalsOf = ({ facts, seen }: MonitoredRun): SearchTotals => ({
  runs: 1,
  facts,
  seen: Object.fromEntries([...seen].map((sentence) => [sentence, 1])),
})

/** Adds two numbers, or two records of the same shape key by key. */
export function addTotals<Totals>(one: Totals, other: Totals): Totals {
  if (typeof one === 'number') return (one + (other as number)) as Totals
  const sums = new Map<string, unknown>(Object.entries(one as object))
  for (const [key, value] of Object.entries(other as object))
    sums.set(key, sums.has(key) ? addTotals(sums.get(key), value) : value)
  return Object.fromEntries(sums) as Totals
}

/** A search as independent runs. Each result depends only on the task and the number of the run. */
export interface Searcher {
  readonly run: (run: number) => { readonly totals: SearchTotals; readonly hasFailed: boolean }
  /** Shrinks a run that has failed to a plan that violates the same property. */
  readonly shrink: (run: number, onAttempt?: () => void) => Counterexample
}

export function searcherFor(task: Omit<SearchTask, 'runs'>): Searcher {
  const index = indexProperties(task.properties)
  const execute = (seed: number, plan: Plan) => runPlanCatching(index, task.begin(seed), plan, task.recovery)
  return {
    run(run) {
      const { seed, steps } = generate(task, run)
      const last = execute(seed, planOf(steps))
      return { totals: totalsOf(last), hasFailed: last.broken.length > 0 }
    },
    shrink(run, onAttempt) {
      const { seed, steps } = generate(task, run)
      let shrinks = 0
      let { broken } = execute(seed, planOf(steps))
      const fails = (plan: Plan, world = seed): boolean => {
        const last = execute(world, plan)
        onAttempt?.()
        if (last.broken[0]?.sentence !== broken[0]!.sentence) return false
        broken = last.broken
        if (world === seed) shrinks++
        return true
      }
      const plan = shrinkPlan(steps, actionsOfRun(task, run, seed), fails, task.maxShrinks ?? MAX_SHRINKS)
      const simplestSeed = simplify(seed, (world) => fails(plan, world), task.swarm?.simpler ?? (() => []))
      return { run, seed: simplestSeed, plan, broken, shrinks }
    },
  }
}

/** Does the runs in order, and stops at the first that fails. */
export function search(task: SearchTask): SearchReport {
  const searcher = searcherFor(task)
  let [totals, done] = [NO_TOTALS, 0]
  const onRun = (): void => task.onRun?.(++done)
  for (let run = 0; run < task.runs; run++) {
    const result = searcher.run(run)
    totals = addTotals(totals, result.totals)
    onRun()
    if (result.hasFailed) return { ...totals, found: searcher.shrink(run, onRun) }
  }
  return { ...totals, found: undefined }
}

export function formatCounterexample({ seed, plan, broken }: Counterexample): string {
  const actions = plan.map(({ after, fact }) => `  +${after}ms  ${JSON.stringify(fact)}`)
  const violations = broken
    .slice(0, 3)
    .map(
      ({ object, says, sentence, because, at }) =>
        `  ${object}: ${says} (at ${(at / 1000).toFixed(3)}s)\n  broken: ${sentence}\n  because: ${because}`,
    )
  return [`seed ${seed}, then:`, ...actions, 'and then:', ...violations].join('\n')
}
