/** Runs a world while checking properties against the changes of each fact. */

import type { KubeObject } from '../../api/object.ts'
import type { Fact } from '../../cluster/fact.ts'
import { act, stepTold } from '../../cluster/run.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { type LoggedChange, newsSince } from '../../etcd/store.ts'
import { nextDue } from '../../std/agenda.ts'
import type { Millis } from '../../std/time.ts'
import {
  type Always,
  type Broken,
  nameOfObject,
  type Property,
  type Questions,
  sentenceOf,
  type Violation,
  type Watchlist,
} from './property.ts'

export interface Watched {
  readonly world: World
  readonly broken: readonly Broken[]
  /** The `sometimes` properties that have been reached. */
  readonly seen: ReadonlySet<string>
  readonly facts: number
}

export const beginWatch = (world: World): Watched => ({ world, broken: [], seen: new Set(), facts: 0 })

const brokenBy = (property: Property, violation: Violation, at: Millis): Broken => ({
  ...violation,
  sentence: sentenceOf(property),
  because: property.because,
  at,
})

const brokenIn = ({ key, before, after }: LoggedChange, property: Property, says: string, { now }: World): Broken =>
  brokenBy(property, { object: nameOfObject((after ?? before)!.kind, key), says }, now)

const isTouched = ({ goesBy }: Always, before: KubeObject | undefined, after: KubeObject): boolean =>
  !goesBy || !before || goesBy(before) !== goesBy(after)

function lookAtChange(questions: Questions, change: LoggedChange, world: World, fact: Fact, found: Broken[]): void {
  const { before, after } = change
  if (after)
    for (const property of questions.always) {
      const says = isTouched(property, before, after) ? property.broken(after, world) : undefined
      if (says !== undefined) found.push(brokenIn(change, property, says, world))
    }
  for (const property of questions.eachStep) {
    const says = property.broken(change, world, fact)
    if (says !== undefined) found.push(brokenIn(change, property, says, world))
  }
}

function look(list: Watchlist, watched: Watched, world: World, fact: Fact): Watched {
  const facts = watched.facts + 1
  let { seen, broken } = watched
  const { revision: from, collections } = storeOf(watched.world)
  if (storeOf(world).collections === collections) return { world, broken, seen, facts }
  const found: Broken[] = []
  for (const change of newsSince(storeOf(world), from) ?? []) {
    const questions = list.about(change.resource)
    lookAtChange(questions, change, world, fact, found)
    for (const property of questions.sometimes)
      if (!seen.has(property.sometimes) && property.seen(change, world)) seen = new Set([...seen, property.sometimes])
  }
  if (found.length > 0) broken = [...broken, ...found]
  return { world, broken, seen, facts }
}

/** Runs until the given time, checking after each fact. Stops at the first violation. */
export function runWatched(
  list: Watchlist,
  watched: Watched,
  until: Millis,
  facts = Number.POSITIVE_INFINITY,
): Watched {
  let state = watched
  for (let left = facts; left > 0; left--) {
    const due = nextDue(state.world.agenda)
    if (due === undefined || due > until)
      return { ...state, world: { ...state.world, now: Math.max(state.world.now, until) } }
    const told = stepTold(state.world)!
    state = look(list, state, told[0], told[1])
    if (state.broken.length > 0) return state
  }
  return state
}

export const actWatched = (list: Watchlist, watched: Watched, fact: Fact): Watched =>
  look(list, watched, act(watched.world, fact), fact)

/** The liveness properties that do not hold yet. */
export const notYet = (list: Watchlist, world: World): readonly Broken[] =>
  list.eventually.flatMap((property) =>
    property.broken(world).map((violation) => brokenBy(property, violation, world.now)),
  )
