/**
 * Records and verifies the input of a sharded `kubefold check`, and merges the results. A shard computes every n-th application and every
 * n-th simulation run, and records its results and the digests of the files it read, including those of the old revision (the base).
 * `kubefold merge` runs the checker on the same files, and uses the recorded results instead of computing them.
 */

import { decodeText } from '../../engine/check/load/files/text.ts'
import { BATCH_IDS, type Batch, type Executor } from '../../engine/check/model/executor.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import {
  isRemotePath,
  REMOTE_ROOT,
  type RemoteSource,
  sourceText,
} from '../../engine/check/model/files/remote-source.ts'
import type { Base } from '../../engine/check/model/results/base.ts'
import { withReadListener } from '../../engine/check/queries/reads.ts'
import manifest from '../../package.json' with { type: 'json' }
import { UsageError } from '../arguments/command.ts'
import { keyOf, sha256 } from '../fetch/cache.ts'
import { digestOf, fileDigest } from '../merge/inputs.ts'
import { damaged, type FoundShard, SHARD_START } from '../merge/shard-file.ts'
import { firstItem, type RecordedBatches } from '../parallel/shard-executor.ts'

/**
 * The results of batch `id` from all shards, by the index of the item. A shard stores each distinct result once in
 * `values`, and `items` has the position in `values` for each of its items.
 */
function recordedResults<Result>(shards: readonly FoundShard<RecordedBatches>[], id: number): Map<number, Result> {
  const entries = shards.flatMap(({ shard, result, source }) => {
    const { values, items } = result[id] ?? {}
    if (!Array.isArray(values) || !Array.isArray(items)) throw damaged(source)
    return items.map((at, item) => [firstItem(shard, id) + item * shard.count, values[at] as Result] as const)
  })
  return new Map(entries.sort(([one], [other]) => one - other))
}

/** With a time budget the shards get unequally far. The runs up to the first gap count, and beyond it only a failed one. */
function* mergedResults<Result>(
  shards: readonly FoundShard<RecordedBatches>[],
  { id, count, isLast, timeShares, allowsGaps }: Batch<Result>,
  hasTimeBudget: boolean,
): Generator<readonly [number, Result]> {
  let next = 0
  for (const [index, result] of recordedResults<Result>(shards, id)) {
    const isFailure = isLast?.(result) === true
    if (index >= count) throw differentWork('the input has fewer applications or runs than the shards', shards[0]!)
    if (index === next) next++
    else if (!isFailure && !allowsGaps) continue
    yield [index, result]
    if (isFailure) return
  }
  const mayEndEarly = hasTimeBudget && timeShares
  if (next < count && !mayEndEarly) throw differentWork('the shards lack applications or runs of the input', shards[0]!)
}

/** With a time budget, as many items are computed as the shards computed. */
function* recomputedResults<Result>(
  shards: readonly FoundShard<RecordedBatches>[],
  batch: Batch<Result>,
  hasTimeBudget: boolean,
): Generator<readonly [number, Result]> {
  const count = hasTimeBudget ? Math.min(batch.count, recordedResults(shards, batch.id).size) : batch.count
  for (let index = 0; index < count; index++) yield [index, batch.compute(index)]
}

const hasOutdatedResults = <Result>(
  shards: readonly FoundShard<RecordedBatches>[],
  { id, isOutdated }: Batch<Result>,
): boolean => isOutdated !== undefined && [...recordedResults<Result>(shards, id).values()].some(isOutdated)

export const mergingExecutor = (shards: readonly FoundShard<RecordedBatches>[], hasTimeBudget: boolean): Executor => ({
  results(batch) {
    const hasOutdatedCandidates = batch.id >= BATCH_IDS.firstChart && shards.some((one) => one.hasOutdatedCandidates)
    const isOutdated = hasOutdatedCandidates || hasOutdatedResults(shards, batch)
    return isOutdated ? recomputedResults(shards, batch, hasTimeBudget) : mergedResults(shards, batch, hasTimeBudget)
  },
})

const changedInput = (cause: string): UsageError =>
  new UsageError(`${cause}. To merge these shards, run in a folder with the same files as the shards had.`)

/** With the same files, another version may still find other applications or read other files. */
const differentWork = (cause: string, { kubefold }: FoundShard): UsageError =>
  kubefold === manifest.version
    ? changedInput(cause)
    : new UsageError(
        `${cause}. They were written by kubefold ${kubefold}, and this is ${manifest.version}. Merge them with that version, in a folder with the same files as the shards had.`,
      )

/** Hides the results of shards, which `> shard-1.json` may put in the folder that is checked. One that is being written is empty. */
export const withoutShardFiles = (files: FileTree): FileTree => ({
  ...files,
  stat(path) {
    const info = files.stat(path)
    if (!info || info.isFolder || info.isSpecial || !path.endsWith('.json')) return info
    const isShard = info.size === 0 || decodeText(files.read(path))?.startsWith(SHARD_START)
    return isShard ? undefined : info
  },
})

/** The key in `inputs` for the digest of the base. The key of one of its files is `<base>/PATH`. */
const BASE = '<base>'

const inputOf = (source: RemoteSource): string => `${REMOTE_ROOT}/${keyOf(source)}`

const changedCache = (what: string): UsageError =>
  new UsageError(`${what} is not in the cache as it was for the shards. Merge with the cache that they had.`)

/** Adds the digest of each file that is read to `inputs`, and where each remote source was found. */
export const filesWithDigestRecording = (files: FileTree, inputs: Map<string, string>): FileTree => ({
  ...withReadListener(files, ({ path, bytes }) => inputs.set(path, digestOf(bytes))),
  outsideShardInputs: files,
  locate(source) {
    const located = files.locate?.(source) ?? { state: 'not-fetched' }
    inputs.set(inputOf(source), sha256(JSON.stringify(located)))
    return located
  },
})

/** Throws unless the files that the shards read are here, unchanged. `filesVerifiedAgainstShard` compares remote ones. */
export function requireInputs({ inputs }: FoundShard): void {
  for (const [path, digest] of Object.entries(inputs)) {
    if (isRemotePath(path) || path.startsWith(BASE)) continue
    const found = fileDigest(path)
    if (found !== digest) throw changedInput(`${path} ${found ? 'has changed since the shards read it' : 'is missing'}`)
  }
}

/** Refuses files that the shards did not read. */
export const filesVerifiedAgainstShard = (files: FileTree, shard: FoundShard): FileTree => ({
  ...files,
  outsideShardInputs: files,
  read(path) {
    if (!Object.hasOwn(shard.inputs, path)) throw differentWork(`the shards did not read ${path}`, shard)
    const bytes = files.read(path)
    if (isRemotePath(path) && digestOf(bytes) !== shard.inputs[path]) throw changedCache(path)
    return bytes
  },
  locate(source) {
    const located = files.locate?.(source) ?? { state: 'not-fetched' }
    const recorded = shard.inputs[inputOf(source)]
    if (recorded && recorded !== sha256(JSON.stringify(located))) throw changedCache(sourceText(source))
    return located
  },
})

/** Passes the digest of the base, and of each file that is read from it, to `note`. */
function watchedBase(base: Base, note: (input: string, digest: string) => void): Base {
  const objects = 'dump' in base ? base.dump.map(({ object }) => object) : []
  note(BASE, sha256(JSON.stringify([base.info, objects])))
  if ('dump' in base) return base
  const files = withReadListener(base.files, ({ path, bytes }) => note(`${BASE}/${path}`, digestOf(bytes)))
  if (base.config.file) files.read(base.config.file)
  return { ...base, files }
}

export const baseWithDigestRecording = (base: Base | undefined, inputs: Map<string, string>): Base | undefined =>
  base && watchedBase(base, (input, digest) => inputs.set(input, digest))

/** Refuses a base that differs from the one that the shards read. */
export const baseVerifiedAgainstShard = (base: Base | undefined, { inputs }: FoundShard): Base | undefined =>
  base &&
  watchedBase(base, (input, digest) => {
    if (inputs[input] !== digest) throw changedInput(`the base ${base.info.name} has changed since the shards read it`)
  })
