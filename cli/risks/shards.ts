/**
 * Spreads `kubefold risks` over worker threads and shards. They perform the experiments. The main thread, or `kubefold merge`, ranks the
 * results and chooses the fixes to try. Worker threads then help with the runs of those trials.
 */

import type { Executor } from '../../engine/check/model/executor.ts'
import { performExperiments } from '../../engine/check/risks/find-risks.ts'
import manifest from '../../package.json' with { type: 'json' }
import { EXIT, type ParsedArgs, parseFlags, UsageError } from '../arguments/command.ts'
import { requireShardable } from '../check/run-options.ts'
import {
  baseVerifiedAgainstShard,
  baseWithDigestRecording,
  filesVerifiedAgainstShard,
  filesWithDigestRecording,
  mergingExecutor,
  requireInputs,
  withoutShardFiles,
} from '../check/shards.ts'
import { sha256 } from '../fetch/cache.ts'
import { NETWORK_FLAGS } from '../fetch/flags.ts'
import { type FoundShard, shardLine } from '../merge/shard-file.ts'
import { type Shard, shardOf, timeOf } from '../parallel/flags.ts'
import { withPool } from '../parallel/pool.ts'
import { type RecordedBatches, shardExecutor } from '../parallel/shard-executor.ts'
import { runWorkerThread, type WorkerThreadData } from '../parallel/worker-thread.ts'
import { argvOf, asCheckArgs, RISKS_FLAGS } from './flags.ts'
import {
  type Options,
  openRisksInput,
  readsAnyPipe,
  resolved,
  risksPoolOptions,
  searchAll,
  withProgress,
} from './input.ts'
import { printRisks, reportFilesOf } from './output.ts'

/** The key in the `inputs` of a shard for the digest of what was kept of the traces, whose files may be too large to read at once. */
const TRACES = '<traces>'

const tracesDigest = ({ traces }: Options): string | undefined => traces && sha256(JSON.stringify(traces))

export async function runAsWorkerThread(args: ParsedArgs, data: WorkerThreadData): Promise<number> {
  const shard = shardOf(args)
  await runWorkerThread(data, async (executor) => {
    const options = await openRisksInput(args)
    const ofShard = shard && { files: withoutShardFiles(options.files), executor: shardExecutor(executor, shard) }
    const own = { ...options, executor, ...ofShard }
    performExperiments(own.files, resolved(own))
  })
  return EXIT.ok
}

export async function runShard(args: ParsedArgs, shard: Shard): Promise<number> {
  requireShardable(asCheckArgs(args))
  if (readsAnyPipe(args))
    throw new UsageError('--shard cannot read traces from a pipe, because `kubefold merge` reads the files again')
  const options = await openRisksInput(args)
  const digest = tracesDigest(options)
  const inputs = new Map<string, string>(digest ? [[TRACES, digest]] : [])
  const files = filesWithDigestRecording(withoutShardFiles(options.files), inputs)
  if (options.config.file) files.read(options.config.file)
  const result: RecordedBatches = {}
  const base = baseWithDigestRecording(options.base, inputs)
  const perform = (...input: Parameters<typeof performExperiments>): RecordedBatches => {
    performExperiments(...input)
    return result
  }
  withPool(risksPoolOptions(args, options), (pool) =>
    withProgress(perform, { ...options, files, base, executor: shardExecutor(pool, shard, result) }, pool.poll),
  )
  const argv = argvOf(args, ['json', 'jobs', 'shard', ...Object.keys(NETWORK_FLAGS)])
  console.log(shardLine({ command: 'risks', arguments: argv, inputs: Object.fromEntries(inputs), shard, result }))
  return EXIT.ok
}

/** With a time budget, a shard lacks the batches of the applications that it did not reach. */
const recordedExecutor = (shards: readonly FoundShard<RecordedBatches>[], hasTimeBudget: boolean): Executor => ({
  results: (batch) =>
    mergingExecutor(
      shards.filter(({ result }) => !hasTimeBudget || result[batch.id]),
      hasTimeBudget,
    ).results(batch),
})

/**
 * Implements `kubefold merge` for shards of this command. It neither downloads nor writes what their command line asks
 * for. It simulates the proposed fixes, so it needs the same manifests and traces as the shards had.
 */
export async function mergeRisks(shards: readonly FoundShard[], output: ParsedArgs): Promise<number> {
  reportFilesOf(output)
  const first = shards[0]!
  const { [TRACES]: digest, ...inputs } = first.inputs
  requireInputs({ ...first, inputs })
  const args = parseFlags({ flags: RISKS_FLAGS, maxPositionals: Number.POSITIVE_INFINITY }, first.arguments)
  const options = await openRisksInput(args)
  if (tracesDigest(options) !== digest)
    throw new UsageError('the traces have changed since the shards read them. Merge with the same files of traces.')
  const files = filesVerifiedAgainstShard(withoutShardFiles(options.files), first)
  // Another version plans other experiments, so its results do not fit, and the search is repeated.
  const recorded = first.kubefold === manifest.version &&
    !shards.some((one) => one.hasOutdatedExperiments) && {
      executor: recordedExecutor(shards as readonly FoundShard<RecordedBatches>[], timeOf(args) !== undefined),
    }
  const base = baseVerifiedAgainstShard(options.base, first)
  return printRisks(
    searchAll({ ...options, files, base, deadline: undefined, hasTimeBudget: false, ...recorded }),
    args,
    output,
  )
}
