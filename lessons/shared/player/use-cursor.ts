/** Where the reader is in a run, and the ways to move: to a frame, from moment to moment, or by playing. */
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

interface Position {
  readonly run: RecordedRun
  readonly frame: number
  readonly moment: number
  readonly isPlaying: boolean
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

/** A repaired run rarely has a frame at the former violation. So in the frame that covers it, the cursor stands at that violation. */
function instantAt({ run, before }: CursorProps, frame: number, isExact: boolean): Millis {
  const former = before && violationFrameOf(before)
  const coversFormer = former !== undefined && frame === frameAtTime(run, before!.frames.times[former]!)
  return coversFormer && !isExact ? instantOf(before!, former) : instantOf(run, frame)
}

export function useCursor({ run, before, frame: given, onFrame, playsAtFirst }: CursorProps): Cursor {
  const [stored, store] = useState<Position>()
  const own = stored?.run.frames === run.frames ? stored : undefined
  const last = lastFrameOf(run)
  const clamped = (wanted: number): number => Math.max(0, Math.min(last, wanted))
  const frame = clamped(given ?? own?.frame ?? openingFrame(run, before))
  const moment = momentAt(run, frame, own?.moment)
  const time = own?.frame === frame ? own.time : undefined
  const isBetweenFrames = time !== undefined && time > run.frames.times[frame]!
  const isAtMoment = run.moments[moment]?.frame === frame && !isBetweenFrames
  const isPlaying = own?.isPlaying ?? false

  function move(wanted: number, chosen: number, plays: boolean, exactTime?: Millis): void {
    store({ run, frame: clamped(wanted), moment: chosen, isPlaying: plays, time: exactTime })
    if (clamped(wanted) !== frame) onFrame?.(clamped(wanted))
  }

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
  }, [own, frame])

  useLayoutEffect(() => {
    if (playsAtFirst && !prefersReducedMotion()) move(0, 0, true)
  }, [])

  const isExact = time !== undefined || frame === violationFrameOf(run) || (isAtMoment && own?.moment === moment)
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
