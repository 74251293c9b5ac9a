/** Node's limit for timers and timeouts. */
import type { Millis } from '../../engine/std/time.ts'

/** A timer with a longer delay would fire at once. */
export const MAX_TIMER_DELAY: Millis = 2 ** 31 - 1
