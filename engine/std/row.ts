/** A persistent append-only list. It is stored in blocks, so an append copies only a few pointers. */
import { inserted } from './sorted.ts'

export interface Row<T> {
  /** Full blocks, oldest first. */
  readonly blocks: readonly (readonly T[])[]
  readonly latest: readonly T[]
}

const BLOCK = 32

const NOTHING: readonly never[] = []

export const EMPTY_ROW: Row<never> = { blocks: NOTHING, latest: NOTHING }

export function withLast<T>({ blocks, latest }: Row<T>, entry: T): Row<T> {
  if (latest.length === BLOCK) return { blocks: [...blocks, latest], latest: [entry] }
  return { blocks, latest: inserted(latest, latest.length, entry) }
}

export const rowSize = ({ blocks, latest }: Row<unknown>): number => blocks.length * BLOCK + latest.length

export const entryAt = <T>({ blocks, latest }: Row<T>, index: number): T =>
  (index < blocks.length * BLOCK ? blocks[Math.floor(index / BLOCK)]! : latest)[index % BLOCK]!

export const entriesOf = <T>({ blocks, latest }: Row<T>): readonly T[] =>
  blocks.length === 0 ? latest : (NOTHING as readonly T[]).concat(...blocks, latest)
