/**
 * How a store takes part in exporting, importing and erasing the learner's progress. A feature exports `TRANSFERS` from
 * its `transfer.ts`, which only the progress menu loads.
 */
import { isRecord } from '#engine/std/json-value.ts'
import type { Store, StoreLocation } from './define-store.ts'

/** A valid field of a progress file. */
export interface ImportedPart {
  readonly count: number
  /** Merges it into the store. Returns false if something could not be stored. */
  readonly merge: () => boolean
}

export interface Transfer {
  readonly store: StoreLocation
  /** Absent if the store is not exported. */
  readonly file?: {
    readonly field: string
    readonly write: () => unknown
    /** Undefined if the value of the field is invalid. */
    readonly read: (value: unknown) => ImportedPart | undefined
  }
  /** Absent if the store outlasts erasing. */
  readonly erase?: (() => void | Promise<void>) | undefined
}

interface TransferOptions<Value> {
  /** The field of the progress file. For a key with `*`, it is a table of the entries by id. */
  readonly field: string
  /** Combines this browser's value with an imported one. Returns undefined if that fails. */
  readonly merge: (local: Value | undefined, imported: Value) => Value | undefined
  readonly outlastsErasing?: boolean
  /** The number that the message after an import shows. By default, that of the entries. */
  readonly count?: (imported: readonly Value[]) => number
  /** For a single entry: what is exported, if not just the stored value. */
  readonly toFile?: (local: Value | undefined) => unknown
  /** Reads an entry of the file, if `store.parse` does not suffice. An entry of a table that it rejects is not exported. */
  readonly fromFile?: (value: unknown) => Value | undefined
  /** Selects the entries that belong to the learner's progress. A file with another id is invalid. */
  readonly includes?: (id: string) => boolean
  /** What precedes each id in the file. */
  readonly idPrefix?: string
  readonly maxEntries?: number
}

export function transferOf<Value>(store: Store<Value>, options: TransferOptions<Value>): Transfer {
  const { field, merge, count, toFile, fromFile = store.parse, includes = () => true } = options
  const { idPrefix = '', maxEntries = Infinity } = options
  const isTable = store.key.endsWith('*')
  const ids = (): readonly string[] => store.ids().filter(includes)
  const write = (): unknown => {
    if (isTable) return Object.fromEntries(ids().map((id) => [idPrefix + id, fromFile(store.at(id).load())]))
    return toFile ? toFile(store.load()) : store.load()
  }
  const mergeEntry = (id: string, imported: Value): boolean => {
    const merged = merge(store.at(id).load(), imported)
    return merged !== undefined && store.at(id).save(merged, store.protects ?? 'later-versions')
  }
  const read = (value: unknown): ImportedPart | undefined => {
    const table = isTable ? value : { '': value }
    if (!isRecord(table) || Object.keys(table).length > maxEntries) return undefined
    const entries = new Map<string, Value>()
    for (const [name, stored] of Object.entries(table)) {
      const id = name.slice(idPrefix.length)
      const imported = name.startsWith(idPrefix) && includes(id) ? fromFile(stored) : undefined
      if (imported === undefined) return undefined
      entries.set(id, imported)
    }
    return {
      count: count ? count([...entries.values()]) : entries.size,
      merge: () => [...entries].map(([id, imported]) => mergeEntry(id, imported)).every(Boolean),
    }
  }
  const erase = (): void => {
    for (const id of ids()) store.at(id).save(undefined)
  }
  return { store, file: { field, write, read }, erase: options.outlastsErasing ? undefined : erase }
}
