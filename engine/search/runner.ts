/**
 * Advances a simulated cluster through timed steps, and lets an observer see each state. All of kubefold's test
 * commands use this runner, and differ only in their observers and in what their steps do.
 *
 * Each front end supplies the plans, the observer and the wording of its report:
 * - A Check (`check/checks/`) runs its steps with the required faults, then with faults at each write and target, then with random
 *   ones. It evaluates its expectations after each fact.
 * - `kubefold explore` (`properties/`) runs sample workloads, and checks the built-in properties.
 * - A scenario or an upgrade (`check/rules/scenarios/`, `check/deploy/upgrade/`) performs one operation, and samples availability every 100
 *   ms.
 * - `verify` (`library/properties/`) runs the user's plan, and checks the user's properties.
 * - `explore` (`library/explore/`) runs the user's steps with a fault at each write and watch event. It checks the user's properties, and
 *   compares the end state with that of the run without faults.
 */
import type { Fact } from '../cluster/fact.ts'
import { act, run as runTo, stepWithFact } from '../cluster/run.ts'
import type { World } from '../cluster/world.ts'
import { nextDue } from '../std/agenda.ts'
import type { Millis } from '../std/time.ts'
import type { Timed } from './plan.ts'

/** The callbacks that watch a run. They may change the run, and may stop it. */
export interface Observer<State> {
  /** Called before `advance` decides whether to go on. */
  beforeStep?(run: State): void
  /** Called after each fact. Without it, the observer only samples the world at each pause. */
  onFact?(run: State, before: World, fact: Fact): void
  /** When the clock must pause next even if nothing happens, such as at a deadline. */
  nextPause?(run: State): Millis
  /** Called at each pause, when nothing more happens at this instant. */
  onPause?(run: State): void
}

/** The mutable state of one run. A caller extends it with what its observer records. */
export interface Run {
  world: World
  isStopped: boolean
  readonly observer: Observer<this>
  /** Advances the world from one pause to the next, if the observer has no `onFact`. By default every fact runs. */
  readonly runTo?: (world: World, until: Millis) => World
}

/** Continues in a world that `fact` has led to, wherever that was computed. */
export function moveTo(run: Run, world: World, fact: Fact): void {
  const before = run.world
  run.world = world
  run.observer.onFact?.(run, before, fact)
}

/** Applies a fact from outside, such as a fault or a command, at the current time. */
export const perform = (run: Run, fact: Fact): void => moveTo(run, act(run.world, fact), fact)

/** Goes to the next state that the observer sees. Returns whether the clock has paused at `until`. */
export function step(run: Run, until: Millis): boolean {
  const { world, observer } = run
  const pause = Math.min(until, observer.nextPause?.(run) ?? until)
  if (observer.onFact && (nextDue(world.agenda) ?? Number.POSITIVE_INFINITY) <= pause) {
    const [next, fact] = stepWithFact(world)!
    moveTo(run, next, fact)
    return false
  }
  run.world = observer.onFact ? { ...world, now: Math.max(world.now, pause) } : (run.runTo ?? runTo)(world, pause)
  observer.onPause?.(run)
  return pause === until
}

/** Runs all facts that are due up to `until`, unless the run stops or `isDone` becomes true first. */
export function advance(run: Run, until: Millis, isDone?: () => boolean): void {
  do run.observer.beforeStep?.(run)
  while (!run.isStopped && !isDone?.() && !step(run, until))
}

/** Advances to the time of each step and takes it, until the run stops. */
export function followPlan<Step extends Timed>(run: Run, plan: Iterable<Step>, take: (step: Step) => void): void {
  for (const next of plan) {
    advance(run, next.at)
    if (run.isStopped) return
    take(next)
  }
}

/** Tests `isDone` now and after each `interval`. Returns the first world for which it is true, or the one at `until`. */
export function poll(
  start: World,
  interval: Millis,
  until: Millis,
  isDone: (world: World) => boolean,
  runWorld: NonNullable<Run['runTo']> = runTo,
): World {
  const observer: Observer<Run> = { nextPause: ({ world }) => world.now + interval }
  const run: Run = { world: start, isStopped: false, observer, runTo: runWorld }
  advance(run, until, () => run.world.now >= until || isDone(run.world))
  return run.world
}
