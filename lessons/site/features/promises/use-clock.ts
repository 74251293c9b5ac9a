/** Moves the time of an attack while it plays. */
import { useEffect, useState } from 'preact/hooks'
import type { Millis } from '#engine/std/time.ts'
import { type Clock, type Pace, tickFrom } from './pace.ts'

/** In real time. */
const TICK: Millis = 50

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
