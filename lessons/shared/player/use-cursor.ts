/**
 * Keeps the reader's position in a recorded run, which is called the cursor. It moves in three sizes of step:
 *
 *     by moment    Back and Next go through the few frames that tell the story, such as "node-1 loses power".
 *     by frame     The chart is a slider over all frames. A frame is any recorded change, such as a Pod that becomes ready.
 *     by time      The buttons of the clock go to the acts of controllers, which may lie between two frames.
 *
 * A run can also play by itself. It then pauses at each moment, hurries through the frames in between, and stops at the violation.
 */
import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { Millis } from '#engine/std/time.ts'
import { prefersReducedMotion } from '../reduced-motion.ts'
import { instantOf, timeOnClock } from './axis.ts'
import { frameAtTime, lastFrameOf, openingFrame, violationFrameOf } from './run.ts'

export interface CursorProps {
  readonly run: RecordedRun
  /** The same plan before a change of the manifests. */
  readonly before?: RecordedRun | undefined
  /** Without it, the player keeps the frame itself, and opens each new run at `openingFrame`. */
  readonly frame?: number | undefined
  readonly onFrame?: ((frame: number) => void) | undefined
  /** It plays from the start up to the violation, unless the reader moves. */
  readonly playsAtFirst?: boolean
}

export interface Cursor {
  readonly frame: number
  /** Its time on the axis. */
  readonly instant: Millis
  /** The time on the clock. It is that of the frame, unless the reader has stepped to an act between two frames. */
  readonly now: Millis
  /** The index of the latest moment, or -1 before the first. */
  readonly moment: number
  /** The moment that Back goes to. Between two moments, that is the latest one. */
  readonly previous: number
  readonly toFrame: (frame: number) => void
  readonly toMoment: (moment: number) => void
  readonly toTime: (time: Millis) => void
}

/** Where the reader has moved to. It is forgotten when the player gets another run. */
interface Position {
  readonly run: RecordedRun
  readonly frame: number
  /** The index of the moment that was chosen, or -1 if the move was to a frame or a time. */
  readonly moment: number
  readonly isPlaying: boolean
  /** Set if the move was to a time. */
  readonly time?: Millis | undefined
}

// In real time.
const MOMENT_PAUSE: Millis = 1400
const FRAME_PAUSE: Millis = 80

const MAX_FRAMES_BETWEEN_MOMENTS = 8

/** Several moments may share a frame. The one that the reader has chosen comes first, and then the violation. */
function momentAt({ moments }: RecordedRun, frame: number, chosen = -1): number {
  if (moments[chosen]?.frame === frame) return chosen
  const violation = moments.findIndex((one) => one.frame === frame && one.type === 'violation')
  return violation >= 0 ? violation : moments.findLastIndex((one) => one.frame <= frame)
}

/**
 * Where the cursor stands on the axis. Suppose that the run `before` broke at 30 s, and that the repaired run has frames only at 10 s and
 * 50 s. In the frame of 10 s, the cursor then stands at 30 s, where the reader wants to compare the two, unless `isExact` is set.
 */
function instantAt({ run, before }: CursorProps, frame: number, isExact: boolean): Millis {
  const former = before && violationFrameOf(before)
  const coversFormer = former !== undefined && frame === frameAtTime(run, before!.frames.times[former]!)
  return coversFormer && !isExact ? instantOf(before!, former) : instantOf(run, frame)
}

export function useCursor({ run, before, frame: controlledFrame, onFrame, playsAtFirst }: CursorProps): Cursor {
  const [stored, store] = useState<Position>()
  const position = stored?.run.frames === run.frames ? stored : undefined
  const last = lastFrameOf(run)
  const clamped = (wanted: number): number => Math.max(0, Math.min(last, wanted))
  const frame = clamped(controlledFrame ?? position?.frame ?? openingFrame(run, before))
  const moment = momentAt(run, frame, position?.moment)
  const time = position?.frame === frame ? position.time : undefined
  const isBetweenFrames = time !== undefined && time > run.frames.times[frame]!
  const isAtMoment = run.moments[moment]?.frame === frame && !isBetweenFrames
  const isPlaying = position?.isPlaying ?? false

  function move(wanted: number, chosen: number, plays: boolean, exactTime?: Millis): void {
    store({ run, frame: clamped(wanted), moment: chosen, isPlaying: plays, time: exactTime })
    if (clamped(wanted) !== frame) onFrame?.(clamped(wanted))
  }

  /** While the run plays: moves on by so many frames that the next moment is at most eight moves away, and stops at the opening frame. */
  function advance(): void {
    const target = run.moments[moment + 1]?.frame ?? last
    const stride = Math.ceil((target - (run.moments[moment]?.frame ?? 0)) / MAX_FRAMES_BETWEEN_MOMENTS)
    const next = Math.min(target, frame + stride)
    const end = openingFrame(run, before)
    if (next < end) move(next, moment + 1, true)
    else move(end, -1, false)
  }

  useEffect(() => {
    if (!isPlaying) return undefined
    const timer = setTimeout(advance, isAtMoment ? MOMENT_PAUSE : FRAME_PAUSE)
    return () => clearTimeout(timer)
  }, [position, frame])

  useLayoutEffect(() => {
    if (playsAtFirst && !prefersReducedMotion()) move(0, 0, true)
  }, [])

  const isExact = time !== undefined || frame === violationFrameOf(run) || (isAtMoment && position?.moment === moment)
  const instant = isBetweenFrames ? time : instantAt({ run, before }, frame, isExact)
  return {
    frame,
    moment,
    instant,
    now: time ?? timeOnClock(run, frame, instant),
    previous: isAtMoment ? moment - 1 : moment,
    toFrame: (wanted) => move(wanted, -1, false),
    toMoment: (index) => run.moments[index] && move(run.moments[index].frame, index, false),
    toTime: (wanted) => move(frameAtTime(run, wanted), -1, false, wanted),
  }
}
