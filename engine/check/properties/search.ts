/**
 * Randomised fault search. Each run injects random actions while checking invariants, then heals all faults and checks
 * that the cluster recovers. A counterexample is shrunk and printed for replay.
 *
 * Left out: exhaustive state exploration.
 */
import fc from 'fast-check'
import type { Fact } from '../../cluster/fact.ts'
import type { World } from '../../cluster/world.ts'
import { type Millis, minutes } from '../../std/time.ts'
import { actMonitored, type MonitoredRun, pendingLiveness, runMonitored, startMonitoring } from './monitor.ts'
import type { Property, PropertyIndex, PropertyViolation } from './property.ts'
import { indexProperties } from './property.ts'

/** An action and its delay after the previous one. */
export interface PlannedAction {
  readonly after: Millis
  readonly fact: Fact
}

export type Plan = readonly PlannedAction[]

export interface SearchTask {
  /** Builds the initial world for a seed. */
  readonly begin: (seed: number) => World
  readonly properties: readonly Property[]
  /** The generator of faults and user actions. */
  readonly actions: fc.Arbitrary<Fact>
  /** The facts that start the recovery phase. By default all faults are healed. */
  readonly recovery?: readonly Fact[]
  readonly maxActions?: number
  readonly runs: number
  readonly seed: number
  /** An exclusive upper bound on world seeds. */
  readonly worlds?: number
  /** The maximum number of shrink attempts. Each is a full run. */
  readonly maxShrinks?: number
  /** Called after each run, including shrink runs. */
  readonly onRun?: (runs: number) => void
  /** The usual maximum delay between actions. Some delays are up to 20 times longer. */
  readonly pause?: Millis
}

export interface Counterexample {
  readonly seed: number
  readonly plan: Plan
  readonly broken: readonly PropertyViolation[]
  /** The number of shrink steps. */
  readonly shrinks: number
}

export interface SearchReport {
  readonly runs: number
  readonly facts: number
  readonly found: Counterexample | undefined
  /** How many runs saw each `sometimes`. */
  readonly seen: Readonly<Record<string, number>>
}

const HEAL_ALL: readonly Fact[] = [{ type: 'calm/restored' }]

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
  let state = monitored
  for (
    let pending = pendingLiveness(index, state.world);
    state.broken.length === 0;
    pending = pendingLiveness(index, state.world)
  ) {
    if (pending.length === 0) return state
    if (state.world.now >= end) return { ...state, broken: pending }
    state = runMonitored(index, state, Math.min(end, state.world.now + 1000))
  }
  return state
}

/**
 * Most delays are short, so that actions overlap. Some are long enough for a lease to expire or a rollout to finish.
 */
const pauses = (pause: Millis): fc.Arbitrary<Millis> =>
  fc.oneof({ weight: 3, arbitrary: fc.nat(pause) }, { weight: 1, arbitrary: fc.nat(pause * LONG_PAUSE) })

const LONG_PAUSE = 20

const MAX_SHRINKS = 60

const planOf = ({ actions, maxActions = 8, pause = 5000 }: SearchTask): fc.Arbitrary<Plan> =>
  fc.array(fc.record({ after: pauses(pause), fact: actions }), { minLength: 1, maxLength: maxActions })

export function search(task: SearchTask): SearchReport {
  const index = indexProperties(task.properties)
  const seen: Record<string, number> = {}
  let [runs, facts] = [0, 0]
  let shrinksLeft = task.maxShrinks ?? MAX_SHRINKS
  let failed = false
  const holds = (seed: number, plan: Plan) => {
    if (failed && shrinksLeft-- <= 0) return true
    const last = runPlanCatching(index, task.begin(seed), plan, task.recovery)
    failed ||= last.broken.length > 0
    runs++
    facts += last.facts
    task.onRun?.(runs)
    for (const sentence of last.seen) seen[sentence] = (seen[sentence] ?? 0) + 1
    return last.broken.length === 0
  }
  const details = fc.check(
    fc.property(fc.nat(task.worlds === undefined ? undefined : task.worlds - 1), planOf(task), holds),
    { numRuns: task.runs, seed: task.seed },
  )
  if (!details.failed) return { runs, facts, found: undefined, seen }
  if (!details.counterexample) throw details.errorInstance
  const [seed, plan] = details.counterexample
  const { broken } = runPlanCatching(index, task.begin(seed), plan, task.recovery)
  return { runs, facts, seen, found: { seed, plan, broken, shrinks: details.numShrinks } }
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
