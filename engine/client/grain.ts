/**
 * The grain of time. In a large cluster what would happen within some milliseconds happens at one instant: a throttled controller sends what
 * it may in one go, the scheduler places several Pods before it rests, and the machines' runtimes finish their steps together. Rates
 * and limits are kept, and the API tells time in seconds; but a computer does like things in a row much faster than in turn with others.
 *
 * Left out: in a cluster of a hundred nodes or more, the spread of these steps within a grain: 2 ms there, 100 ms at most.
 */
import type { Millis } from '../std/time.ts'

const NODES_PER_MILLISECOND = 50
const COARSEST: Millis = 100

/** One millisecond, the finest there is, below a hundred nodes. */
export const grainOf = (nodes: number): Millis =>
  Math.max(1, Math.min(Math.floor(nodes / NODES_PER_MILLISECOND), COARSEST))
