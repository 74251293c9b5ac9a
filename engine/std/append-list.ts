/** A persistent append-only list. It is stored in blocks, so an append copies only a few pointers. */
import { inserted } from './sorted.ts'

export interface AppendList<T> {
  /** Full blocks, oldest first. */
  readonly blocks: readonly (readonly T[])[]
  readonly latest: readonly T[]
}

const BLOCK_SIZE = 32

const EMPTY: readonly never[] = []

export const EMPTY_APPEND_LIST: AppendList<never> = { blocks: EMPTY, latest: EMPTY }

export function withLast<T>({ blocks, latest }: AppendList<T>, entry: T): AppendList<T> {
  if (latest.length === BLOCK_SIZE) return { blocks: [...blocks, latest], latest: [entry] }
  return { blocks, latest: inserted(latest, latest.length, entry) }
}

export const appendListSize = ({ blocks, latest }: AppendList<unknown>): number =>
  blocks.length * BLOCK_SIZE + latest.length

export const entryAt = <T>({ blocks, latest }: AppendList<T>, index: number): T =>
  (index < blocks.length * BLOCK_SIZE ? blocks[Math.floor(index / BLOCK_SIZE)]! : latest)[index % BLOCK_SIZE]!

export const entriesOf = <T>({ blocks, latest }: AppendList<T>): readonly T[] =>
  blocks.length === 0 ? latest : (EMPTY as readonly T[]).concat(...blocks, latest)
