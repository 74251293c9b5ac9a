/**
 * Orders the runs of the random fault search. Most bugs need one workload and a few actions, and further actions often repair their
 * damage before it is judged. So a search begins with short runs, and long ones take over as those are exhausted.
 * The benchmark `bugs` measures these choices.
 */
import { draw } from '../std/draw.ts'

/** Each has its generator in workloads/. */
export type ShortRunType = 'single' | 'aimed' | 'burst'

type RunType = ShortRunType | 'long'

interface Phase {
  readonly pattern: readonly RunType[]
  readonly repeats: number
}

const PHASES: readonly Phase[] = [
  { pattern: ['burst', 'single', 'aimed'], repeats: 40 },
  { pattern: ['burst', 'aimed', 'burst', 'single', 'burst', 'aimed', 'burst', 'long'], repeats: 30 },
  { pattern: ['burst', 'long', 'aimed', 'long', 'burst', 'long'], repeats: Number.POSITIVE_INFINITY },
]

export interface RunPosition {
  readonly type: RunType
  /** The number of earlier runs of this type. */
  readonly turn: number
}

const countOf = (type: RunType, types: readonly RunType[]): number => types.filter((one) => one === type).length

export function positionOfRun(run: number, phases: readonly Phase[] = PHASES): RunPosition {
  const { pattern, repeats } = phases[0]!
  const repeat = Math.floor(run / pattern.length)
  if (repeat >= repeats) {
    const { type, turn } = positionOfRun(run - repeats * pattern.length, phases.slice(1))
    return { type, turn: turn + repeats * countOf(type, pattern) }
  }
  const index = run % pattern.length
  const type = pattern[index]!
  return { type, turn: repeat * countOf(type, pattern) + countOf(type, pattern.slice(0, index)) }
}

/**
 * Draws without replacement: each round has every item once, and heavier items tend to come first. Independent draws would repeat some
 * items many times before they reach others.
 */
export function itemInTurn<Item>(
  items: readonly Item[],
  seed: number,
  purpose: string,
  turn: number,
  weightOf: (item: Item) => number = () => 1,
): Item {
  const round = Math.floor(turn / items.length)
  const ranked = items.map((item, index) => ({ item, rank: draw(seed, purpose, round, index) / weightOf(item) }))
  return ranked.sort((one, other) => one.rank - other.rank)[turn % items.length]!.item
}
