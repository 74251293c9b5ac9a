/** Replays a history one fact at a time, for an observer that must see every state. */
import { nextDue } from '../std/agenda.ts'
import type { Fact } from './fact.ts'
import type { History } from './history.ts'
import { act, stepWithFact } from './run.ts'
import type { World } from './world.ts'

/** The fact that followed a past world of the history, and its result. Undefined once the present is reached. */
export function replayStep({ world: present, actions }: History, world: World): readonly [World, Fact] | undefined {
  if (world.factCount >= present.factCount) return undefined
  const action = actions.find(({ factCount }) => factCount === world.factCount)
  if (action) return [act({ ...world, now: action.at }, action.fact), action.fact]
  return (nextDue(world.agenda) ?? present.now) <= present.now ? stepWithFact(world) : undefined
}

/** A fact with the worlds before and after it. */
export interface Transition {
  readonly before: World
  readonly fact: Fact
  readonly after: World
}

/** What happened between a past world of the history and its present one. */
export function* transitionsSince(past: World, history: History): Generator<Transition> {
  let before = past
  for (let step = replayStep(history, before); step; step = replayStep(history, before)) {
    const [after, fact] = step
    yield { before, fact, after }
    before = after
  }
}
