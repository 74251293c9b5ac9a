/**
 * The time axis of the player's chart. On a linear axis, an outage of 200 ms in a run of ten minutes would be less than a pixel wide. So
 * this axis is not to scale. It first picks the times that matter, which are called knots, such as the start and the end of the outage.
 * The stretch between two knots then gets a width that grows only with the logarithm of its length, and time is linear within it:
 *
 *     knot        0s     5m     5m0.2s    10m
 *     position    6      46     56        96       in percent of the chart's width
 *
 * Several frames can have the same simulated time, and each still needs a position. So the axis works with instants. The instant of a
 * frame is its time, plus a microsecond for each earlier frame with that time.
 *
 * A frame is a recorded state of the cluster. A moment is one of the few frames that tell the story of the run, and the violation is the
 * frame at which an expectation broke.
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

/** The positions of the first and the last knot. The margins show the states at the start and at the end. */
const START = 6
const END = 96

/** In percent. If a value at the violation lasts for less of the axis than this, its end becomes a knot. */
const LEAST_ROOM = 2

/** The weight of a stretch is its share of the width, relative to the others. Ten seconds weigh about 1, and five minutes 2.5. */
const LEAST_WEIGHT = 0.06
const LEAST_WEIGHT_OF_VIOLATION = 0.7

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

/** What the clock shows at an instant during this frame: whole milliseconds, and no more than the length of the run. */
export function timeOnClock(run: RecordedRun, frame: number, instant: Millis): Millis {
  const { times } = run.frames
  return Math.min(times[frame]! + Math.max(0, Math.floor(instant - times[frame]!)), times.at(-1)!)
}

/** If the story has a moment about this step or fault, the marker gets the instant of that moment, so that the two line up. */
export function instantOfMarker(run: RecordedRun, { type, at }: Marker): Millis {
  const moment = run.moments.find((one) => one.type === type && run.frames.times[one.frame] === at)
  return moment ? instantOf(run, moment.frame) : at
}

/** The frames in which a property breaks or recovers, and those in which the deadline began that was missed at the violation. */
function decisiveFrames(run: RecordedRun): readonly number[] {
  const violations = run.properties.flatMap((property) => violationPeriodOf(run, property) ?? [])
  const missedDeadlines = run.properties
    .flatMap(periodsOf)
    .filter(({ type, until }) => type === 'waiting' && until === run.frames.violationFrame)
  const lastRecoveries = run.properties.flatMap(
    (property) => periodsOf(property).findLast(({ type }) => type === 'broken')?.until ?? [],
  )
  return [
    ...violations.slice(0, MAX_VIOLATIONS).flatMap(({ from, until }) => [from, until ?? from]),
    ...missedDeadlines.map(({ from }) => from),
    ...lastRecoveries.slice(0, MAX_VIOLATIONS),
  ]
}

/** The player tells the story of one run. The moments of a run that is only there for comparison get no knots. */
function knotsOf(run: RecordedRun, tellsStory: boolean): readonly Millis[] {
  const moments = tellsStory ? run.moments.map(({ frame }) => frame) : []
  const frames = [0, lastFrameOf(run), ...moments, ...decisiveFrames(run)]
  const movableFaults = run.markers.filter(({ planIndex }) => planIndex !== undefined)
  return [...frames.map((frame) => instantOf(run, frame)), ...movableFaults.map((fault) => instantOfMarker(run, fault))]
}

/** Maps a value from one ascending scale to another. With `[0, 10]` and `[6, 96]`, 5 becomes 51. A value outside goes to the nearest end. */
function interpolate(from: readonly number[], to: readonly number[], value: number): number {
  const next = from.findIndex((one) => one > value)
  if (next === 0) return to[0]!
  if (next < 0) return to.at(-1)!
  const share = (value - from[next - 1]!) / (from[next]! - from[next - 1]!)
  return to[next - 1]! + share * (to[next]! - to[next - 1]!)
}

function weightOf(start: Millis, end: Millis, violation: Millis | undefined): number {
  const weight = LEAST_WEIGHT + Math.log10(1 + (end - start) / 1000)
  return start === violation ? Math.max(LEAST_WEIGHT_OF_VIOLATION, weight) : weight
}

function axisThrough(times: readonly Millis[], violation?: Millis): Axis {
  const knots = [...new Set(times)].sort((one, other) => one - other)
  const offsets = [0]
  for (let index = 1; index < knots.length; index++)
    offsets.push(offsets.at(-1)! + weightOf(knots[index - 1]!, knots[index]!, violation))
  const total = offsets.at(-1) || 1
  const positions = offsets.map((offset) => START + ((END - START) * offset) / total)
  return {
    knots,
    positionOf: (time) => interpolate(knots, positions, time),
    timeAt: (position) => interpolate(positions, knots, position),
  }
}

/** The first instant after `start` at which any property changes its state or its value. */
function nextChangeAfter(runs: readonly RecordedRun[], start: Millis): Millis | undefined {
  const changes = runs.flatMap((run) =>
    run.properties.flatMap((property) => property.changes.map(({ frame }) => instantOf(run, frame))),
  )
  return changes.filter((instant) => instant > start).sort((one, other) => one - other)[0]
}

/** One axis for all of the runs, so that their lines can be compared. The first is the one whose story is told. */
export function axisOf(runs: readonly RecordedRun[], furtherKnots: readonly Millis[] = []): Axis {
  const draft = axisThrough([...runs.flatMap((run, index) => knotsOf(run, index === 0)), ...furtherKnots])
  const broken = runs.find((run) => violationFrameOf(run) !== undefined)
  if (!broken) return draft
  // The player opens at the violation. The value that it shows there must be visible in the chart, however soon it changes.
  const violation = instantOf(broken, openingFrame(broken))
  const change = nextChangeAfter(runs, violation)
  const isTooClose = change !== undefined && draft.positionOf(change) - draft.positionOf(violation) < LEAST_ROOM
  return axisThrough(isTooClose ? [...draft.knots, change] : draft.knots, violation)
}

export const framePosition = (axis: Axis, run: RecordedRun, frame: number): number =>
  axis.positionOf(instantOf(run, frame))

/** The frame that a click at this position selects. A moment of the story counts as one percent nearer, so that it is easy to hit. */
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

/** The positions of the signs that say that the axis skips time. Each is in the middle between two ticks. */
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
