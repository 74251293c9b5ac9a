/**
 * Answers the player's questions about a recorded run: at which frame to open it, which property to chart, and when that was broken.
 *
 * A frame is a recorded state of the cluster, and is known by its index. A property is an expectation of a Check, or an expression that the
 * reader watches. The violation is the frame at which an expectation broke. Where a function takes `before`, that is a run of the same
 * steps and faults before the reader changed the manifests.
 */
import type { PropertyState, PropertyTrack, RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { Millis } from '#engine/std/time.ts'

export const lastFrameOf = ({ frames }: RecordedRun): number => frames.times.length - 1

export function violationFrameOf({ frames: { violationFrame = -1 } }: RecordedRun): number | undefined {
  return violationFrame >= 0 ? violationFrame : undefined
}

export const frameAtTime = ({ frames }: RecordedRun, time: Millis): number =>
  Math.max(
    0,
    frames.times.findLastIndex((one) => one <= time),
  )

/** The violation. A run without one opens where the run `before` it broke, or else at its last moment. */
export function openingFrame(run: RecordedRun, before?: RecordedRun): number {
  const violation = violationFrameOf(run)
  if (violation !== undefined) return violation
  const formerViolation = before && violationFrameOf(before)
  if (formerViolation !== undefined) return frameAtTime(run, before!.frames.times[formerViolation]!)
  return run.moments.at(-1)?.frame ?? lastFrameOf(run)
}

export const propertyStateAt = ({ changes }: PropertyTrack, frame: number): PropertyState =>
  changes.findLast((change) => change.frame <= frame)?.state ?? { type: 'idle', values: [] }

/** A period in which a property has one type of state. Without `until`, it lasts to the end of the run. */
export interface Period {
  readonly type: PropertyState['type']
  readonly from: number
  readonly until: number | undefined
}

export const periodsOf = ({ changes }: PropertyTrack): readonly Period[] =>
  changes
    .filter(({ state }, index) => state.type !== changes[index - 1]?.state.type)
    .map(({ frame, state }, index, all) => ({ type: state.type, from: frame, until: all[index + 1]?.frame }))

export const expectationsOf = ({ properties }: RecordedRun): readonly PropertyTrack[] =>
  properties.filter(({ isWatch }) => !isWatch)

/** The property that the violation belongs to. */
export function brokenPropertyOf(run: RecordedRun): PropertyTrack | undefined {
  const broken = expectationsOf(run).filter(({ verdict }) => verdict === 'broken')
  return broken.find((one) => propertyStateAt(one, violationFrameOf(run) ?? 0).type === 'broken') ?? broken[0]
}

/** The period of the run's violation if the property has one there, or else the first in which it is broken. */
export function violationPeriodOf(run: RecordedRun, property: PropertyTrack): Period | undefined {
  const broken = periodsOf(property).filter(({ type }) => type === 'broken')
  return broken.findLast(({ from }) => from <= (violationFrameOf(run) ?? 0)) ?? broken[0]
}

/** The property that broke, or that broke in the run `before`, or else the first. */
export function chartedPropertyOf(run: RecordedRun, before?: RecordedRun): PropertyTrack | undefined {
  const former = before && run.properties[before.properties.indexOf(brokenPropertyOf(before)!)]
  return brokenPropertyOf(run) ?? former ?? expectationsOf(run)[0]
}
