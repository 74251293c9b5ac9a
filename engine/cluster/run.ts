/**
 * The event loop: takes the earliest fact from the agenda (the queue of scheduled facts) and applies it to the World.
 * The result does not depend on how a run is sliced, so the browser can run a few milliseconds at a time.
 */
import { nextDue, takeNext } from '../std/agenda.ts'
import type { Millis } from '../std/time.ts'
import type { Fact } from './fact.ts'
import { reduce } from './reduce.ts'
import { type World, withoutExpired } from './world.ts'

/** Runs the next fact and returns it with the new world; undefined if the agenda is empty. */
export function stepWithFact(world: World): readonly [World, Fact] | undefined {
  const next = takeNext(world.agenda)
  if (!next) return undefined
  const { item, due, rest } = next
  return [reduce({ ...world, now: Math.max(world.now, due), agenda: rest }, item), item]
}

/** Runs the next fact, if there is one. */
export const step = (world: World): World => stepWithFact(world)?.[0] ?? world

export const nextFact = (world: World): Fact | undefined => takeNext(world.agenda)?.item

/** Applies an external fact now, such as a typed line or an injected fault. */
export const act = (world: World, fact: Fact): World => reduce(world, fact)

/**
 * Runs the facts due up to and including `until`, at most `facts` of them. If all of them ran, the clock ends at
 * `until`.
 */
export function run(world: World, until: Millis, facts = Number.POSITIVE_INFINITY): World {
  let remaining = facts
  for (let due = nextDue(world.agenda); due !== undefined && due <= until; due = nextDue(world.agenda)) {
    if (remaining-- <= 0) return world
    world = step(world)
  }
  return world.now < until ? withoutExpired({ ...world, now: until }) : world
}

/** Runs until `done` returns true or the clock reaches `limit`. Checks after every fact. */
export function runUntil(world: World, done: (world: World) => boolean, limit: Millis): World {
  while (!done(world)) {
    const due = nextDue(world.agenda)
    if (due === undefined || due > limit) return run(world, limit)
    world = step(world)
  }
  return world
}

/**
 * Runs until there has been no write for `silence` milliseconds, or until `limit`. Distant timers, such as a backoff or
 * a Lease expiry, do not count as activity.
 */
export function settle(world: World, limit: Millis, silence: Millis = 10_000): World {
  let revision = world.server.store.revision
  let quietSince = world.now
  for (;;) {
    const due = nextDue(world.agenda)
    const end = Math.min(quietSince + silence, limit)
    if (due === undefined || due > end) return run(world, end)
    world = step(world)
    if (world.server.store.revision === revision) continue
    revision = world.server.store.revision
    quietSince = world.now
  }
}
