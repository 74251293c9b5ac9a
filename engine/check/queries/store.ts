/**
 * The store of queries, which decides what has to be computed again. A query is a named function of a key and of inputs, such as files.
 * The store records what it reads, and reuses its result wherever the key is equal and each read has the same answer: in the base, after
 * a round of `--fetch`, or after a save under `--watch`.
 * `tests/shortcuts/queries.nightly.test.ts` compares both modes, and `cli/check/watch/reuse.long.test.ts` compares `--watch` with a
 * fresh check.
 *
 * Invariant: `compute` uses only its two parameters. No query states what it depends on.
 *
 * The reads of a query include those of the queries that it asks, because these are repeated through its own inputs. Where one query is
 * given the result of another, as a key or an answer, an equal result stops the change from spreading.
 *
 * The design is that of Salsa and rust-analyzer. Results with manifests stay in memory. The cache on the disk (`cli/cache/`) gets
 * masked results, the output of a whole run, and the index of applications (`load/application-index/`).
 */
import { optimizationsEnabled } from '../../std/cache.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import type { Memo, QueryInputs, QueryStore, Read } from '../model/files/query-store.ts'
import { addRead, haveSameAnswers, newReads, observedInputs } from './reads.ts'
import { isSameData } from './same-data.ts'

export interface Query<Inputs extends QueryInputs, Key, Result> {
  readonly name: string
  /** What the query is about, such as a path. It must not hold a secret. */
  readonly subjectOf: (key: Key) => string
  readonly compute: (inputs: Inputs, key: Key) => Result
  /**
   * One load asks it several times, and its result never reads an input later. Any other result has manifests, which are told apart by
   * their identity, so their callers must use a different key for each copy in one load.
   */
  readonly isShared?: true
}

export const newQueryStore = (settings: Pick<QueryStore, 'loadsRepeatedly' | 'onCompute'>): QueryStore => ({
  ...settings,
  memos: new Map(),
  running: [],
  run: 0,
})

/** Gives a tree a store of its own, unless it has one. */
export const withQueryStore = (files: FileTree, loadsRepeatedly = false): FileTree =>
  files.queries ? files : { ...files, queries: newQueryStore({ loadsRepeatedly }) }

/** Each Flux or Argo CD object may build the same folder with other fields. This bounds the search among the results. */
const MAX_RESULTS_PER_SUBJECT = 64

function markUsed(memo: Memo, run: number): void {
  if (memo.lastUsedInRun === run) return
  memo.lastUsedInRun = run
  for (const part of memo.parts) markUsed(part, run)
}

function computeMemo<Inputs extends QueryInputs, Key, Result>(
  store: QueryStore,
  query: Query<Inputs, Key, Result>,
  inputs: Inputs,
  key: Key,
): Memo {
  const memo: Memo = { key, inputs, reads: newReads(), parts: new Set(), lastUsedInRun: store.run }
  store.running.push(memo)
  try {
    memo.value = query.compute(recordedInputsOf(memo) as Inputs, key)
  } finally {
    store.running.pop()
  }
  if (query.isShared) memo.inputs = undefined
  return memo
}

/** A function of its own, so that a result refers to nothing of the run that computed it, apart from its memo. */
function recordedInputsOf(memo: Memo): QueryInputs {
  // A file that is read after the query, such as for the place of a finding, must not count as used when the read is repeated.
  const asScan = (read: Read): Read =>
    read.method === 'read' ? { ...read, parameters: [read.parameters[0], 'scan'] } : read
  return observedInputs(
    () => memo.inputs!,
    (read) => addRead(memo.reads, 'value' in memo ? asScan(read) : read),
  )
}

/** Without a store, or with optimisations off, the query is simply computed. */
export function ask<Inputs extends QueryInputs, Key, Result>(
  store: QueryStore | undefined,
  query: Query<Inputs, Key, Result>,
  inputs: Inputs,
  key: Key,
): Result {
  if (!store || !optimizationsEnabled() || !(query.isShared || store.loadsRepeatedly)) return query.compute(inputs, key)
  const subject = query.subjectOf(key)
  const title = `${query.name} ${subject}`
  let memo = store.memos.get(title)?.find((one) => isSameData(one.key, key) && haveSameAnswers(one.reads, inputs))
  if (!memo) {
    store.onCompute?.(query.name, subject)
    memo = computeMemo(store, query, inputs, key)
    store.memos.set(title, [memo, ...(store.memos.get(title) ?? [])].slice(0, MAX_RESULTS_PER_SUBJECT))
  }
  // A result that both revisions share goes on reading the new one, which is loaded first.
  if (memo.inputs && memo.lastUsedInRun < store.run) memo.inputs = inputs
  markUsed(memo, store.run)
  store.running.at(-1)?.parts.add(memo)
  return memo.value as Result
}

/** A run that ends with a usage error asks for little, so one such run must not empty the store. */
const RUNS_TO_KEEP = 2

/**
 * Begins a run with new trees: after a save under `--watch`, or after downloads. It forgets the results that the last runs did not use, so
 * memory follows the input, not the saves.
 */
export function beginRun(store: QueryStore): void {
  store.run++
  store.recording = undefined
  for (const [title, memos] of store.memos) {
    const recent = memos.filter(({ lastUsedInRun }) => lastUsedInRun >= store.run - RUNS_TO_KEEP)
    if (recent.length > 0) store.memos.set(title, recent)
    else store.memos.delete(title)
  }
}
