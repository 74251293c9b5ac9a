/** The time of an attack. It waits wherever the learner has something to decide or to read, so nobody has to be quick. */
import { useEffect, useState } from 'preact/hooks'
import type { Millis } from '#engine/std/time.ts'
import type { Axis } from '#shared/player/axis.ts'

export interface Clock {
  readonly time: Millis
  /** Requests keep moving while it is `waiting`, but not while the learner has `paused` it. */
  readonly mode: 'playing' | 'waiting' | 'paused'
}

export interface Pace {
  readonly axis: Axis
  /** It waits at these times, and at the end of the axis. */
  readonly stops: readonly Millis[]
  /** It is slow in this period, in which a fault may start. */
  readonly slow: readonly [from: Millis, until: Millis]
}

/** In real time. */
const TICK: Millis = 50
/** How far a tick goes, in percent of the axis, and at most in simulated time while it is slow. */
const STRIDE = 0.7
const SLOW_STRIDE: Millis = 150

function tickFrom(time: Millis, { axis, stops, slow: [from, until] }: Pace): Clock {
  const stop = Math.min(axis.knots.at(-1)!, ...stops.filter((one) => one > time))
  const fast = axis.timeAt(axis.positionOf(time) + STRIDE)
  const next = time >= from && time < until ? Math.min(fast, time + SLOW_STRIDE) : fast
  return next < stop ? { time: next, mode: 'playing' } : { time: stop, mode: 'waiting' }
}

/** Without a pace, the time stands still. So it does while `isHeld`. */
export function useClock(
  pace: Pace | undefined,
  first: Clock,
  isHeld: () => boolean,
): readonly [Clock, (clock: Clock) => void] {
  const [clock, setClock] = useState(first)
  useEffect(() => {
    if (!pace || clock.mode !== 'playing') return undefined
    const tick = (now: Clock): Clock => (now.mode !== 'playing' || isHeld() ? now : tickFrom(now.time, pace))
    const timer = setInterval(() => setClock(tick), TICK)
    return () => clearInterval(timer)
  }, [pace, clock.mode])
  return [clock, setClock]
}
