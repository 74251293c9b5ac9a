/**
 * Runs a world, which is the state of a simulated cluster, in real time: its clock follows the wall clock, multiplied
 * by a speed. Reads and changes first process the simulation events (facts) that are due, and listeners are notified
 * after each change.
 */

import type { Fact } from '../../engine/cluster/fact.ts'
import type { World } from '../../engine/cluster/world.ts'
import { nextDue } from '../../engine/std/agenda.ts'
import type { Millis } from '../../engine/std/time.ts'
import { type Guard, newGuard } from './guard.ts'

/** Holds the current World, and advances it with the clock. */
export interface LiveWorld {
  readonly now: () => World
  /** The world as it is, without processing the facts that are due. */
  readonly latest: () => World
  /** Applies a change at the current time and returns its result. If it moves the clock, time continues from there. */
  readonly change: <Result>(apply: (world: World) => readonly [World, Result]) => Result
  readonly act: (fact: Fact) => void
  /** Calls back after each change, until the returned function is called. */
  readonly listen: (listener: () => void) => () => void
  /** Runs one batch of the facts that are due by `until`, ahead of the wall clock. Returns whether `until` was reached. */
  readonly skipTo: (until: Millis) => boolean
  /** Simulated seconds per real second. At 0, the clock stands still. */
  readonly speed: () => number
  readonly setSpeed: (speed: number) => void
  readonly stop: () => void
}

/** Makes a world durable. It is called before any client can see a write, and must not return unless it has succeeded. */
export type Persist = (world: World) => void

/** The number of facts in a batch. Requests are served between batches. */
const BATCH_SIZE = 2000
/** If the simulation lags by more than this, its clock slows down instead of catching up. */
const MAX_LAG_MS = 1000
const MAX_SLEEP_MS = 1000

interface Runner {
  readonly guard: Guard
  readonly persist: Persist | undefined
  speed: number
  readonly listeners: Set<() => void>
  world: World
  /** The world that the listeners were last told about. */
  notified: World
  /** The same instant on both clocks. */
  anchor: { readonly wall: number; readonly world: number }
  timer: NodeJS.Timeout | undefined
  isStopped: boolean
}

const worldTime = ({ anchor, speed }: Runner): number =>
  Math.floor(anchor.world + (performance.now() - anchor.wall) * speed)

const isBehind = ({ world }: Runner, target: number): boolean =>
  (nextDue(world.agenda) ?? Number.POSITIVE_INFINITY) <= target

function catchUp(runner: Runner): World {
  const target = worldTime(runner)
  const world = runner.guard.run(runner.world, target, BATCH_SIZE)
  if (world.server.store.revision !== runner.world.server.store.revision) runner.persist?.(world)
  runner.world = world
  if (isBehind(runner, target) && target - world.now > MAX_LAG_MS * runner.speed)
    runner.anchor = { wall: performance.now(), world: world.now }
  return world
}

/** A listener that throws is removed. */
function notify(runner: Runner): void {
  const { listeners } = runner
  runner.notified = runner.world
  for (const listener of [...listeners])
    try {
      listener()
    } catch (error) {
      listeners.delete(listener)
      process.stderr.write(`kubefold: internal error: ${(error as Error).stack ?? String(error)}\n`)
    }
}

function sleepLength(runner: Runner): number {
  const due = nextDue(runner.world.agenda)
  if (due === undefined) return MAX_SLEEP_MS
  if (runner.speed === 0) return due <= worldTime(runner) ? 0 : MAX_SLEEP_MS
  return Math.min(MAX_SLEEP_MS, Math.max(0, (due - worldTime(runner)) / runner.speed))
}

function sleep(runner: Runner): void {
  clearTimeout(runner.timer)
  if (!runner.isStopped) runner.timer = setTimeout(() => wake(runner), sleepLength(runner))
}

function wake(runner: Runner): void {
  if (catchUp(runner) !== runner.notified) notify(runner)
  sleep(runner)
}

function change<Result>(runner: Runner, apply: (world: World) => readonly [World, Result]): Result {
  const before = catchUp(runner)
  const [after, result] = apply(before)
  if (after === before) return result
  runner.persist?.(after)
  runner.world = after
  if (after.now !== before.now) runner.anchor = { wall: performance.now(), world: after.now }
  notify(runner)
  sleep(runner)
  return result
}

function skipTo(runner: Runner, until: Millis): boolean {
  change(runner, (world) => [runner.guard.run(world, until, BATCH_SIZE), undefined])
  return runner.world.now >= until && !isBehind(runner, until)
}

function setSpeed(runner: Runner, speed: number): void {
  wake(runner)
  runner.anchor = { wall: performance.now(), world: runner.world.now }
  runner.speed = speed
  sleep(runner)
}

export function liveWorld(world: World, speed: number, guard: Guard = newGuard(), persist?: Persist): LiveWorld {
  const anchor = { wall: performance.now(), world: world.now }
  const runner: Runner = {
    guard,
    persist,
    speed,
    listeners: new Set(),
    world,
    notified: world,
    anchor,
    timer: undefined,
    isStopped: false,
  }
  sleep(runner)
  return {
    now: () => catchUp(runner),
    latest: () => runner.world,
    change: (apply) => change(runner, apply),
    act: (fact) => change(runner, (now) => [guard.act(now, fact), undefined]),
    listen: (listener) => {
      runner.listeners.add(listener)
      return () => runner.listeners.delete(listener)
    },
    skipTo: (until) => skipTo(runner, until),
    speed: () => runner.speed,
    setSpeed: (next) => setSpeed(runner, next),
    stop: () => {
      runner.isStopped = true
      clearTimeout(runner.timer)
    },
  }
}
