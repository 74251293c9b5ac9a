/** Loads the input, downloads the remote sources that it asks for, and repeats, because a remote source can name others. */
import { tmpdir } from 'node:os'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import { type RemoteSource, sourceText } from '../../engine/check/model/files/remote-source.ts'
import { removeAbandoned } from '../disk/temporary.ts'
import { type Copy, keyOf, readEntry, sizeOf, storeEntry } from './cache.ts'
import type { Network } from './connect.ts'
import { download, isPinned } from './download.ts'
import { FetchFailure, unavailable } from './failure.ts'
import { LIMITS, MEBIBYTE } from './limits.ts'
import { type Failures, withCache } from './mount.ts'
import { type Session, startSession } from './session.ts'

export type Outcome = { readonly source: RemoteSource } & (
  | { readonly state: 'downloaded' | 'cached'; readonly version: string; readonly warning?: string }
  /** `stale`: the source is unavailable, and an earlier copy is used. */
  | { readonly state: 'stale'; readonly version: string; readonly message: string }
  | { readonly state: 'not-found' | 'unavailable'; readonly message: string }
)

export interface FetchJob {
  readonly files: FileTree
  readonly cache: string
  readonly network: Network
  /** Reads the input from a tree, and so calls `locate` for each remote source. */
  readonly load: (files: FileTree) => void
  readonly onProgress?: (text: string) => void
}

interface Run extends FetchJob {
  readonly session: Session
  /** By key. */
  readonly outcomes: Map<string, Outcome>
  bytes: number
}

/** The outcomes without a version, which are those without a usable copy, by key. */
export const failuresOf = (outcomes: Iterable<Outcome>): Failures =>
  new Map(
    [...outcomes].flatMap((one) =>
      'version' in one ? [] : [[keyOf(one.source), { state: one.state, message: one.message }] as const],
    ),
  )

function exceededLimit({ bytes, outcomes }: Run, source: RemoteSource, depth: number): string | undefined {
  if (JSON.stringify(source).length > LIMITS.addressLength) return 'the address is too long'
  if (depth > LIMITS.depth) return `remote sources are nested more than ${LIMITS.depth} deep`
  if (outcomes.size >= LIMITS.sources) return `there are more than ${LIMITS.sources} remote sources`
  return bytes > LIMITS.totalBytes ? `the downloads exceed ${LIMITS.totalBytes / MEBIBYTE} MiB in all` : undefined
}

function warningAbout({ hasWrongDigest, missingSubmodules }: Copy): string | undefined {
  if (hasWrongDigest) return 'the archive does not have the digest that the index gives'
  return (
    missingSubmodules &&
    `these submodules could not be fetched: ${missingSubmodules.slice(0, LIMITS.submodules).join(', ')}`
  )
}

async function fetchOne(run: Run, source: RemoteSource, depth: number): Promise<Outcome> {
  const key = keyOf(source)
  const limit = exceededLimit(run, source, depth)
  if (limit) return { source, state: 'unavailable', message: limit }
  const entry = readEntry(run.cache, key)
  const cached = entry && 'contents' in entry ? entry : undefined
  const isFinal = cached && isPinned(source) && !warningAbout(cached)
  const copy = isFinal ? cached : await download(run.session, source, cached).catch(asFailure)
  if (copy instanceof FetchFailure) {
    const { state, message } = copy
    if (cached && state === 'unavailable') return { source, state: 'stale', version: cached.version, message }
    if (state === 'not-found') storeEntry(run.cache, key, { notFound: message })
    return { source, state, message }
  }
  if (copy === cached) return { source, state: 'cached', version: copy.version }
  run.bytes += sizeOf(copy)
  storeEntry(run.cache, key, copy)
  const warning = warningAbout(copy)
  return { source, state: 'downloaded', version: copy.version, ...(warning && { warning }) }
}

/** An error of the system, such as a full disk, concerns one source. Any other is a bug. */
function asFailure(error: NodeJS.ErrnoException): FetchFailure {
  if (error instanceof FetchFailure) return error
  if (error.syscall) return unavailable(`${error.syscall} failed (${error.code})`)
  throw error
}

async function fetchRound(run: Run, sources: readonly RemoteSource[], depth: number): Promise<void> {
  const queue = sources.values()
  const active = new Set<RemoteSource>()
  const total = run.outcomes.size + sources.length
  const work = async (): Promise<void> => {
    for (const source of queue) {
      active.add(source)
      const outcome = await fetchOne(run, source, depth)
      active.delete(source)
      run.outcomes.set(keyOf(source), outcome)
    }
  }
  const report = (): void => {
    const [oldest] = active
    if (oldest) run.onProgress?.(`fetched ${run.outcomes.size} of ${total} sources, waiting for ${sourceText(oldest)}`)
  }
  const timer = setInterval(report, 500)
  await Promise.all(Array.from({ length: LIMITS.concurrency }, work)).finally(() => clearInterval(timer))
}

/** The sources that the input asks for, and the keys of those that it found in the cache. */
function survey(run: Run): { wanted: ReadonlyMap<string, RemoteSource>; present: ReadonlySet<string> } {
  const wanted = new Map<string, RemoteSource>()
  const present = new Set<string>()
  const files = withCache(run.files, run.cache, failuresOf(run.outcomes.values()))
  run.load({
    ...files,
    locate(source) {
      const located = files.locate!(source)
      wanted.set(keyOf(source), source)
      if (located.state === 'present') present.add(keyOf(source))
      return located
    },
  })
  return { wanted, present }
}

/** Returns the outcome for each source that the input needs in the end. */
export async function fetchAll(job: FetchJob): Promise<readonly Outcome[]> {
  removeAbandoned(tmpdir())
  removeAbandoned(job.cache)
  const run: Run = { ...job, session: startSession(job.network), outcomes: new Map(), bytes: 0 }
  for (let depth = 1; ; depth++) {
    const { wanted, present } = survey(run)
    const pending = [...wanted.keys()].filter((key) => !run.outcomes.has(key))
    await fetchRound(
      run,
      pending.map((key) => wanted.get(key)!),
      depth,
    )
    // Whether loading again could ask for other sources: this one has new contents, or has appeared or disappeared.
    const hasChanged = (key: string): boolean => {
      const outcome = run.outcomes.get(key)!
      const isPresentNow = 'version' in outcome
      return outcome.state === 'downloaded' || present.has(key) !== isPresentNow
    }
    if (!pending.some(hasChanged)) return [...wanted.keys()].map((key) => run.outcomes.get(key)!)
  }
}
