/** Helps a caller run the simulation until a terminal command ends, without advancing the simulated clock past that moment. */
import { nextDue } from '../../std/agenda.ts'
import type { Millis } from '../../std/time.ts'
import { terminalOf, type World } from '../world.ts'
import { readyForLineAt } from './terminal.ts'

/** The next time at which the terminal may become ready for another command line, but no later than `limit`. */
export const nextStop = (world: World, terminal: string, limit: Millis): Millis =>
  Math.max(world.now, Math.min(nextDue(world.agenda) ?? limit, readyForLineAt(terminalOf(world, terminal)), limit))

/** Whether the clock has reached `limit` and nothing more is due by then. */
export const hasReached = ({ now, agenda }: World, limit: Millis): boolean =>
  now >= limit && (nextDue(agenda) ?? Number.POSITIVE_INFINITY) > limit
