/**
 * The time axis. It gives room to what happens instead of to the time that passes, so a violation of 200 ms stays visible in a run of ten
 * minutes. A knot is a time that matters, and time is linear between two knots. A position is a percentage of the axis.
 */
import type { Marker, RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { Millis } from '#engine/std/time.ts'
import { roughTime } from './parts.ts'
import { lastFrameOf, openingFrame, periodsOf, violationFrameOf, violationPeriodOf } from './run.ts'

export interface Axis {
  readonly knots: readonly Millis[]
  readonly positionOf: (time: Millis) => number
  readonly timeAt: (position: number) => Millis
}

const INSTANT: Millis = 0.001
/** The states of the first and the last frame are drawn beyond these positions. */
const START = 6
const END = 96
const LEAST_ROOM = 2
/** The least room between two knots, and after the violation. Ten seconds get about 1. */
const LEAST_GAP = 0.06
const VIOLATION_GAP = 0.7
/** The number of properties whose violations get knots. */
const MAX_VIOLATIONS = 3

/** Frames that share their time are an instant apart, so that each has a position of its own. */
export const instantOf = ({ frames: { times } }: RecordedRun, frame: number): Millis =>
  times[frame]! + INSTANT * (frame - times.indexOf(times[frame]!))

export const frameAtInstant = (run: RecordedRun, instant: Millis): number =>
  Math.max(
    0,
    run.frames.times.findLastIndex((time, frame) => time <= instant && instantOf(run, frame) <= instant),
  )

/** The simulated time at an instant of the axis that this frame covers. It ends with the run. */
export function timeOnClock(run: RecordedRun, frame: number, instant: Millis): Millis {
  const { times } = run.frames
  return Math.min(times[frame]! + Math.max(0, Math.floor(instant - times[frame]!)), times.at(-1)!)
}

/** A marker stands below the moment that tells of it. */
export function instantOfMarker(run: RecordedRun, { type, at }: Marker): Millis {
  const moment = run.moments.find((one) => one.type === type && run.frames.times[one.frame] === at)
  return moment ? instantOf(run, moment.frame) : at
}

/** Only the first run's moments are shown. */
function knotsOf(run: RecordedRun, index: number): readonly Millis[] {
  const violations = run.properties
    .flatMap((property) => violationPeriodOf(run, property) ?? [])
    .slice(0, MAX_VIOLATIONS)
  const deadlines = run.properties
    .flatMap(periodsOf)
    .filter(({ type, until }) => type === 'waiting' && until === run.frames.violationFrame)
  const lastRecoveries = run.properties.flatMap(
    (one) => periodsOf(one).findLast(({ type }) => type === 'broken')?.until ?? [],
  )
  const frames = [
    0,
    lastFrameOf(run),
    ...(index === 0 ? run.moments.map(({ frame }) => frame) : []),
    ...lastRecoveries.slice(0, MAX_VIOLATIONS),
    ...deadlines.map(({ from }) => from),
    ...violations.flatMap(({ from, until }) => [from, until ?? from]),
  ]
  const movable = run.markers.filter(({ planIndex }) => planIndex !== undefined)
  return [...frames.map((frame) => instantOf(run, frame)), ...movable.map((marker) => instantOfMarker(run, marker))]
}

function interpolate(from: readonly number[], to: readonly number[], value: number): number {
  const next = from.findIndex((one) => one > value)
  if (next <= 0) return to.at(next)!
  const share = (value - from[next - 1]!) / (from[next]! - from[next - 1]!)
  return to[next - 1]! + share * (to[next]! - to[next - 1]!)
}

function axisThrough(times: readonly Millis[], violation?: Millis): Axis {
  const knots = [...new Set(times)].sort((one, other) => one - other)
  const offsets = [0]
  for (const [index, knot] of knots.slice(1).entries()) {
    const room = LEAST_GAP + Math.log10(1 + (knot - knots[index]!) / 1000)
    offsets.push(offsets[index]! + (knots[index] === violation ? Math.max(VIOLATION_GAP, room) : room))
  }
  const positions = offsets.map((offset) => START + ((END - START) * offset) / (offsets.at(-1) || 1))
  return {
    knots,
    positionOf: (time) => interpolate(knots, positions, time),
    timeAt: (position) => interpolate(positions, knots, position),
  }
}

/** One axis for all of the runs, so that their tracks line up. The values at which the player opens get room, however soon they change. */
export function axisOf(runs: readonly RecordedRun[], further: readonly Millis[] = []): Axis {
  const { knots, positionOf } = axisThrough([...runs.flatMap(knotsOf), ...further])
  const broken = runs.find((run) => violationFrameOf(run) !== undefined)
  if (!broken) return axisThrough(knots)
  const opening = instantOf(broken, openingFrame(broken))
  const hidden = runs
    .flatMap((run) => run.properties.map(({ changes }) => changes.map(({ frame }) => instantOf(run, frame))))
    .flatMap((times) => times.find((time) => time > opening) ?? [])
    .filter((time) => positionOf(time) - positionOf(opening) < LEAST_ROOM)
  return axisThrough(hidden.length > 0 ? [...knots, Math.min(...hidden)] : knots, opening)
}

export const framePosition = (axis: Axis, run: RecordedRun, frame: number): number =>
  axis.positionOf(instantOf(run, frame))

/** A moment wins over the frames that are nearly at its position. */
export function nearestFrame(axis: Axis, run: RecordedRun, position: number): number {
  const moments = new Set(run.moments.map(({ frame }) => frame))
  const distances = run.frames.times.map(
    (_time, frame) => Math.abs(framePosition(axis, run, frame) - position) - (moments.has(frame) ? 1 : 0),
  )
  return distances.indexOf(Math.min(...distances))
}

/** The knots that get a label, at least `gap` apart. The violation and both ends come first. */
export function ticksOf({ knots, positionOf }: Axis, run: RecordedRun, gap: number): readonly Millis[] {
  const ticks: Millis[] = []
  const collide = (one: Millis, other: Millis): boolean =>
    Math.abs(positionOf(one) - positionOf(other)) < gap || roughTime(one) === roughTime(other)
  for (const knot of [instantOf(run, violationFrameOf(run) ?? 0), knots[0]!, knots.at(-1)!, ...knots])
    if (!ticks.some((tick) => collide(tick, knot))) ticks.push(knot)
  return ticks
}

/** A stretch of the axis is marked as shortened if it has this many times more time to a pixel than another. */
const SHORTENED = 2
const LEAST_SHORTENED_TIME: Millis = 10_000

/** The middles of the stretches between two ticks in which the axis skips much time. */
export function breaksOf({ positionOf }: Axis, ticks: readonly Millis[]): readonly number[] {
  const sorted = ticks.toSorted((one, other) => one - other)
  const stretches = sorted.slice(1).map((end, index) => {
    const from = positionOf(sorted[index]!)
    const to = positionOf(end)
    const time = end - sorted[index]!
    return { time, middle: (from + to) / 2, pace: time / (to - from) }
  })
  const slowest = Math.min(...stretches.map(({ pace }) => pace))
  return stretches
    .filter(({ time, pace }) => time >= LEAST_SHORTENED_TIME && pace >= SHORTENED * slowest)
    .map(({ middle }) => middle)
}
