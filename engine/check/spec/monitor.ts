/** Follows one expectation through the states of a run. */
import type { KubeObject } from '../../api/object.ts'
import { formatDuration } from '../../std/duration.ts'
import type { Millis } from '../../std/time.ts'
import { type Expectation, GATES } from './check-file.ts'
import { changedObject } from './convergence.ts'
import type { Condition } from './expression.ts'
import { nameOf, type Snapshot } from './objects.ts'
import type { Problem } from './problem.ts'

/** The state of an expectation in one run. It is mutable, and belongs to that run. */
export interface Monitor {
  readonly expectation: Expectation
  /** When its gate opened. */
  openedAt?: Millis
  /** The run has tested the expectation. */
  isReached: boolean
  /** `eventually`: since when the condition is true. `when`: since when a response is due. `converges`: the last change. */
  since?: Millis | undefined
  /** `converges`: the store revision that was last seen, and the object that changed last. */
  revision?: number
  changed?: KubeObject
  /** `steady`: the first value, each value at which it changed direction, and the current value. */
  turns?: readonly number[]
  unmodelled?: Problem
}

export const newMonitor = (expectation: Expectation): Monitor => ({ expectation, isReached: false })

/** The next time at which the monitor decides something even if nothing happens. */
export function deadlineOf({ expectation, openedAt, isReached, since }: Monitor): Millis | undefined {
  if (openedAt === undefined || !('within' in expectation)) return undefined
  if (expectation.is === 'when') return since === undefined ? undefined : since + expectation.within
  if (isReached) return undefined
  return since === undefined ? openedAt + expectation.within : since + expectation.for
}

function evaluate(monitor: Monitor, condition: Condition, snapshot: Snapshot): ReturnType<Condition['evaluate']> {
  const evaluation = condition.evaluate(snapshot)
  if (evaluation.unmodelled) monitor.unmodelled ??= evaluation.unmodelled
  return evaluation
}

function gateText({ gate }: Expectation): string {
  if (gate === GATES.end) return 'the end of the steps and faults'
  if (gate === GATES.lastFault) return 'the last fault'
  return gate === GATES.deployed ? 'the start' : `the step "${gate}"`
}

const late = (time: Millis, origin: string, problem: Problem): Problem => ({
  ...problem,
  message: `${formatDuration(time)} after ${origin}, ${problem.message}`,
})

type Of<Form extends Expectation['is']> = Extract<Expectation, { readonly is: Form }>

function observeEventually(monitor: Monitor, snapshot: Snapshot, isSettled: boolean): Problem | undefined {
  const expectation = monitor.expectation as Of<'eventually'>
  const { now } = snapshot.world
  const elapsed = now - monitor.openedAt!
  monitor.since = evaluate(monitor, expectation.condition, snapshot).mustHold ? (monitor.since ?? now) : undefined
  if (monitor.since !== undefined) monitor.isReached = now - monitor.since >= expectation.for
  else if (elapsed > expectation.within || (isSettled && elapsed === expectation.within))
    return late(elapsed, gateText(expectation), expectation.condition.explain(snapshot, true))
  return undefined
}

function observeResponse(monitor: Monitor, snapshot: Snapshot, isSettled: boolean): Problem | undefined {
  const { condition, consequence, within } = monitor.expectation as Of<'when'>
  const { now } = snapshot.world
  if (monitor.since === undefined && !evaluate(monitor, condition, snapshot).mayHold) return undefined
  monitor.isReached = true
  monitor.since = evaluate(monitor, consequence, snapshot).mustHold ? undefined : (monitor.since ?? now)
  if (monitor.since === undefined || !isSettled || now - monitor.since < within) return undefined
  return late(within, 'the "when" condition became true', consequence.explain(snapshot, true))
}

function observeConvergence(monitor: Monitor, { world }: Snapshot): Problem | undefined {
  const expectation = monitor.expectation as Of<'converges'>
  const changed = changedObject(world, monitor.revision ?? world.server.store.revision)
  const elapsed = world.now - monitor.openedAt!
  monitor.revision = world.server.store.revision
  monitor.since = changed ? world.now : (monitor.since ?? world.now)
  if (changed) monitor.changed = changed
  if (changed && elapsed > expectation.within)
    return late(elapsed, gateText(expectation), { message: `${nameOf(changed)} is still changing` })
  monitor.isReached = world.now - monitor.since >= expectation.for
  return undefined
}

function withValue(turns: readonly number[], value: number): readonly number[] {
  const [previous, last] = [turns.at(-2), turns.at(-1)]
  if (value === last) return turns
  const isSameDirection = previous !== undefined && last! > previous === value > last!
  return [...(isSameDirection ? turns.slice(0, -1) : turns), value]
}

function observeSteadiness(monitor: Monitor, snapshot: Snapshot): Problem | undefined {
  const { condition, maxReversals } = monitor.expectation as Of<'steady'>
  const { count, error } = evaluate(monitor, condition, snapshot)
  monitor.isReached = true
  if (count === undefined) return { message: `${condition.text} cannot be evaluated: ${error}` }
  monitor.turns = withValue(monitor.turns ?? [], count)
  if (monitor.turns.length - 2 <= maxReversals) return undefined
  return { message: `the value oscillates: ${monitor.turns.join(', ')}` }
}

/** Whether the state is one that the expectation wants. A condition that cannot be evaluated never is. */
export function isGoodState(
  expectation: Exclude<Expectation, Of<'converges' | 'steady'>>,
  snapshot: Snapshot,
): boolean {
  const condition = expectation.is === 'when' ? expectation.consequence : expectation.condition
  const { mustHold, mayHold, error } = condition.evaluate(snapshot)
  return expectation.is === 'never' ? !mayHold && error === undefined : mustHold
}

/** Returns the violation, if this state is one. `isSettled`: nothing more happens at this instant. */
export function observe(monitor: Monitor, snapshot: Snapshot, isSettled: boolean): Problem | undefined {
  const { expectation } = monitor
  if (monitor.openedAt === undefined) return undefined
  switch (expectation.is) {
    case 'always':
    case 'never': {
      const { mustHold, mayHold, error } = evaluate(monitor, expectation.condition, snapshot)
      const expected = expectation.is === 'always'
      monitor.isReached = true
      const isViolated = expected ? !mustHold : mayHold || error !== undefined
      return isViolated ? expectation.condition.explain(snapshot, expected) : undefined
    }
    case 'sometimes':
      monitor.isReached ||= evaluate(monitor, expectation.condition, snapshot).mayHold
      return undefined
    case 'steady':
      return observeSteadiness(monitor, snapshot)
    case 'when':
      return observeResponse(monitor, snapshot, isSettled)
    case 'eventually':
      return monitor.isReached ? undefined : observeEventually(monitor, snapshot, isSettled)
    case 'converges':
      return monitor.isReached ? undefined : observeConvergence(monitor, snapshot)
  }
}
