/**
 * The state of the store of queries, which every `FileTree` of a check carries. A query is a named computation, such as the render of a
 * chart. The store records each call that a query makes to its inputs (a question) with the answer (together, a read), and reuses the
 * result (a memo) while the key and all answers are the same. `queries/store.ts` has the logic.
 */

import type { Secrets } from '../objects/secrets.ts'

/** What a query may read, by name. The functions of each input take plain data, and only answer questions. */
export type QueryInputs = Readonly<Record<string, object | undefined>>

/** One call of a function of an input, such as `files.stat('web.yaml')`. */
export interface Question {
  readonly input: string
  readonly method: string
  readonly parameters: readonly unknown[]
}

export interface Read extends Question {
  readonly answer: unknown
}

/** A set of reads, in which each question occurs once. */
export interface Reads {
  /** In the order in which each was first made. */
  readonly list: Read[]
  /** By the input, the method and the parameters. */
  readonly index: Map<string, Map<string, Map<string, Read>>>
}

/** One result of a query. */
export interface Memo {
  readonly key: unknown
  readonly reads: Reads
  /** The results that it was computed from. They are kept for as long as it is. */
  readonly parts: Set<Memo>
  value?: unknown
  /** What the functions in the result read when they are called later, such as those that find the place of a field. */
  inputs: QueryInputs | undefined
  lastUsedInRun: number
}

/** Entries that outlive the process. The command keeps them in encrypted files. */
export interface ResultCache {
  /** A short text that differs whenever the data does. Functions and the places of manifests do not count. */
  readonly digestOf: (data: unknown) => string
  /** Undefined if the entry is missing or damaged. */
  readonly get: (key: string) => unknown
  readonly set: (key: string, value: unknown) => void
}

/** All that one run reads from the checked files and from the old revision of `--base`. */
export interface Recording {
  readonly cache: ResultCache
  /** `files`, and with a base `base` and `baseFiles`. Their reads are recorded. */
  readonly inputs: QueryInputs
  /** A file's contents are kept only as their digest. */
  readonly reads: Reads
  /** The reads of each stored query that is running. They get every read too. */
  readonly collectors: Set<Reads>
  /** What the first lookup of each unit in the index of applications has found. Undefined if it found nothing. */
  readonly firstLookups: Map<string, { readonly id: string; readonly value: unknown } | undefined>
  /** Each stores one value, unless that holds one of the secrets. They are called once the whole input is loaded. */
  readonly pendingStores: ((secrets: Secrets) => void)[]
  /** False once a file has changed during the run. Nothing more is stored then. */
  isConsistent: boolean
}

export interface QueryStore {
  /** By the name and the subject of their query, the newest first. */
  readonly memos: Map<string, Memo[]>
  /** The queries that are being computed, the innermost last. */
  readonly running: Memo[]
  /** The input is loaded more than once, so every result is worth keeping. */
  readonly loadsRepeatedly: boolean
  /** Counts the calls of `beginRun`. */
  run: number
  /** Set if the current run uses a cache. */
  recording?: Recording | undefined
  /** Called for each query that is computed instead of reused. */
  readonly onCompute?: ((name: string, subject: string) => void) | undefined
}
