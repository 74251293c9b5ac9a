/**
 * The command `kubefold check`. It reads the flags, runs the checker on manifests, charts and kustomizations, and
 * prints the report.
 *
 * The work can be divided among worker threads of one process (`--jobs`), or among shards, which are separate processes
 * (`--shard`). `kubefold merge` combines the results of shards.
 */

import { checkEach } from '../../engine/check/each.ts'
import { DEFAULT_CONFIG } from '../../engine/check/model/applications/config.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import type { QueryStore } from '../../engine/check/model/files/query-store.ts'
import type { Report } from '../../engine/check/model/results/report.ts'
import { editablePathsOf, type RunOptions } from '../../engine/check/options.ts'
import { startRecording } from '../../engine/check/queries/recording.ts'
import { beginRun, newQueryStore } from '../../engine/check/queries/store.ts'
import { checkSources, touchesNoInput } from '../../engine/check/run.ts'
import { EXIT, type ParsedArgs, parseFlags, type Subcommand, UsageError } from '../arguments/command.ts'
import { seedOf } from '../arguments/world-flags.ts'
import { sharingReads } from '../cache/executor.ts'
import { currentResultCache, withResultCache } from '../cache/open.ts'
import { recentEntries } from '../cache/recent-entries.ts'
import { type CheckOutput, type FreshOutput, reusedOrChecked } from '../cache/whole-run.ts'
import { type FileSystem, openInput } from '../check/access.ts'
import { controllersOf, requireNoControllers } from '../check/controllers.ts'
import { requireFixable, searchesForFixes } from '../check/fix-flags.ts'
import { CHECK_FLAGS, failOnOf, kubernetesVersionOf, nodeCountOf, runsOf } from '../check/flags.ts'
import { CHECK_HELP } from '../check/help.ts'
import { listOfLints } from '../check/lints.ts'
import { nextStepOf } from '../check/next-step.ts'
import {
  annotations,
  type ExitOptions,
  exitCodeOf,
  failsOnAdvice,
  formatReports,
  needsGraphs,
  reportJsonText,
  reportText,
  requestedRules,
  sourceReader,
  withVerdict,
  writeReports,
} from '../check/report/index.ts'
import type { CheckedFiles } from '../check/run-fixes.ts'
import {
  argvOf,
  flagOptionsOf,
  type Options,
  optionsOf,
  poolOptions,
  readsPipe,
  reportFilesOf,
  requireShardable,
  withDownloads,
  withFetched,
} from '../check/run-options.ts'
import { imageFactsForMerge, imageFactsForShard } from '../check/shard-images.ts'
import {
  baseVerifiedAgainstShard,
  baseWithDigestRecording,
  filesVerifiedAgainstShard,
  filesWithDigestRecording,
  mergingExecutor,
  requireInputs,
  withoutShardFiles,
} from '../check/shards.ts'
import { withTimeNotes } from '../check/time-budget.ts'
import { requireWatchable } from '../check/watch/flags.ts'
import type { CheckedRun, WatchedCommand } from '../check/watch/session.ts'
import { baselineWriter } from '../check/write-baseline.ts'
import { requireOneCluster } from '../cluster/flags.ts'
import { NETWORK_FLAGS } from '../fetch/flags.ts'
import { type FoundShard, shardLine } from '../merge/shard-file.ts'
import { JOB_FLAGS, type Shard, shardOf, timeOf } from '../parallel/flags.ts'
import { withPool } from '../parallel/pool.ts'
import { type RecordedBatches, shardExecutor } from '../parallel/shard-executor.ts'
import { runWorkerThread, type WorkerThreadData, workerThreadData } from '../parallel/worker-thread.ts'
import { printable, withoutWorkflowCommand } from '../process/printable.ts'
import { startProgress } from '../process/progress.ts'

/** Implements `--each`. It runs every Check once for each file in `paths`, with that file's manifests in place of the Check's own. */
async function runEach(args: ParsedArgs, paths: readonly string[]): Promise<number> {
  const unsupported = [
    'base',
    'context',
    'snapshot',
    'jobs',
    'time',
    'shard',
    'stop-after',
    'exhaustive',
    'fetch',
    'fetch-images',
    'baseline',
    'write-baseline',
    'search-values',
    'emit-job',
    'shards',
    'fail-on',
  ].find((flag) => args.given.includes(flag))
  if (unsupported) throw new UsageError(`--each does not support --${unsupported}. Use one of the two.`)
  const { files, config } = await openInput(args, paths)
  const { text, exit } = checkEach(files, {
    paths: args.positionals,
    each: paths,
    config,
    isSelfContained: args.isSet('self-contained') || undefined,
    kubernetesVersion: kubernetesVersionOf(args),
    nodeCount: nodeCountOf(args),
    seed: seedOf(args),
    runs: runsOf(args),
    controllers: await controllersOf(args),
  })
  process.stdout.write(text)
  return exit
}

async function optionsToCheck(args: ParsedArgs, fileSystem?: FileSystem): Promise<Options> {
  const options = await optionsOf(args, fileSystem)
  if (args.positionals.length === 0 && options.config === DEFAULT_CONFIG)
    throw new UsageError('name the files or folders to check, for example: kubefold check .')
  return options
}

/** A log cannot clear a line of progress, and a clean pass should take only its own lines there. */
const LOG_SILENCE_MS = 30_000

function checkWithProgress(files: FileTree, options: RunOptions, poll?: () => void): Report {
  const progress = startProgress(LOG_SILENCE_MS)
  const onProgress = (text: string, { isUrgent = false } = {}): void => {
    poll?.()
    progress.update(() => printable(text), isUrgent)
  }
  const onNotice = (text: string): void => {
    progress.end()
    console.error(withoutWorkflowCommand(printable(text)))
  }
  try {
    return checkSources(files, { ...options, onProgress, onNotice })
  } finally {
    progress.end()
  }
}

const exitOptionsOf = (args: ParsedArgs, { lints, config }: RunOptions): ExitOptions => ({
  failOn: failOnOf(args),
  requestedRules: requestedRules(lints, config),
  strict: args.isSet('strict'),
  allowInconclusive: args.isSet('allow-inconclusive'),
})

/** The flags that choose the form of the report. With shards, they belong to `kubefold merge`. */
const OUTPUT_FLAGS = ['json', 'report', 'verbose']

/** Returns the arguments that determine the result. It omits those that only divide the work, allow downloads or format the report. */
const sharedShardArguments = (args: ParsedArgs): readonly string[] =>
  argvOf(args, [...OUTPUT_FLAGS, ...Object.keys({ ...NETWORK_FLAGS, ...JOB_FLAGS }), 'jobs', 'shard'])

/** Implements `--emit-job`. It prints an Indexed Job whose Pods each run one shard of this command. */
async function emitJob(args: ParsedArgs): Promise<number> {
  if (args.isSet('fetch'))
    throw new UsageError(
      'the Pods of --emit-job do not fetch. Run "kubefold fetch --cache DIR", copy DIR into the image, and replace --fetch with --cache DIR',
    )
  // The flags are validated here, so that a wrong one does not fail in every Pod.
  requireShardable(args)
  timeOf(args)
  await optionsToCheck(args)
  const { indexedJob } = await import('../parallel/job.ts')
  const needs = ['the files to check, at the same paths as here']
  if (args.isSet('fetch-images')) needs.push('the --cache that "kubefold fetch --fetch-images" has filled')
  process.stdout.write(indexedJob(args, { command: 'check', argv: sharedShardArguments(args), needs }))
  return EXIT.ok
}

/** Runs one shard. It prints the shard's results and the digest of each file that it read, which `kubefold merge` verifies. */
async function runShard(args: ParsedArgs, shard: Shard): Promise<number> {
  requireShardable(args)
  const opened = await optionsToCheck(args)
  const inputs = new Map<string, string>()
  const imageFacts = imageFactsForShard(args, opened, inputs)
  const options = { ...opened, imageFacts, base: baseWithDigestRecording(opened.base, inputs), isShard: true }
  const files = filesWithDigestRecording(withoutShardFiles(options.files), inputs)
  if (options.config.file) files.read(options.config.file)
  const result: RecordedBatches = {}
  const report = withPool(poolOptions(args, options), (pool) =>
    checkWithProgress(files, { ...options, executor: shardExecutor(pool, shard, result) }, pool.poll),
  )
  const argv = sharedShardArguments(args)
  console.log(shardLine({ command: 'check', arguments: argv, inputs: Object.fromEntries(inputs), shard, result }))
  // Only all shards together can tell whether the result is inconclusive.
  return exitCodeOf(report, { allowInconclusive: true })
}

function formatOf(report: Report, options: Options, args: ParsedArgs, verbose: boolean): CheckedRun['format'] {
  const exitOptions = exitOptionsOf(args, options)
  return {
    exit: exitCodeOf(report, exitOptions),
    verbose,
    fullAdvice: failsOnAdvice(exitOptions) ? 'all' : exitOptions.requestedRules,
    readSource: sourceReader(options.stdin, options.files, options.base),
    page: args.text('page')!,
    showsLinks: args.isSet('link-secrets') || args.given.includes('page'),
    nextStep: nextStepOf(report, args, {
      editablePaths: editablePathsOf(options.files, options),
      hasSources: options.config.sources !== undefined,
      readsPipe: readsPipe(args),
    }),
  }
}

/** Formats the report. `output` has the flags that format the report, and `args` has all others. */
async function outputOf(
  checked: Report,
  options: Options,
  args: ParsedArgs,
  output: ParsedArgs,
  hasWriteFailed = false,
): Promise<CheckOutput> {
  const time = args.text('time')
  const complete = time === undefined ? checked : withTimeNotes(checked, time, options.runs!)
  const report = withVerdict(complete, exitOptionsOf(args, options))
  const format = formatOf(report, options, args, output.isSet('verbose'))
  const exit = hasWriteFailed ? EXIT.usage : format.exit
  const isJson = output.isSet('json')
  const printed = [isJson ? reportJsonText(report, exit) : reportText(report, format)]
  if (process.env.GITHUB_ACTIONS === 'true' && !isJson) printed.push(annotations(report).join('\n'))
  return { exit, printed, reports: await formatReports(reportFilesOf(output), report, exit, format) }
}

/** Prints the report, writes its files, and returns the exit code. */
function print({ exit, printed, reports }: CheckOutput, output: ParsedArgs): number {
  for (const text of printed) console.log(text)
  writeReports(reportFilesOf(output), reports)
  return exit
}

/** Implements `kubefold merge` for shards of this command. It reads the same files again, and uses the shards' results. */
export async function mergeCheck(shards: readonly FoundShard[], output: ParsedArgs): Promise<number> {
  const buildsGraphs = needsGraphs(reportFilesOf(output))
  requireInputs(shards[0]!)
  const args = parseFlags(check, shards[0]!.arguments)
  requireNoControllers(args)
  const options = await optionsOf(args)
  const executor = mergingExecutor(shards as readonly FoundShard<RecordedBatches>[], timeOf(args) !== undefined)
  const base = baseVerifiedAgainstShard(options.base, shards[0]!)
  const files = filesVerifiedAgainstShard(withoutShardFiles(options.files), shards[0]!)
  if (options.config.file) files.read(options.config.file)
  const imageFacts = imageFactsForMerge(args, options, shards[0]!)
  const report = checkWithProgress(files, { ...options, base, imageFacts, executor, buildsGraphs })
  return print(await outputOf(report, options, args, output), output)
}

/** Runs the checker in a worker thread of `--jobs`, which sends its results to the main thread and prints nothing. */
async function runAsWorkerThread(args: ParsedArgs, data: WorkerThreadData): Promise<number> {
  const shard = shardOf(args)
  await runWorkerThread(data, async (executor) => {
    const opened = await optionsOf(args)
    const cache = currentResultCache()
    const options = { ...opened, ...(cache && startRecording(opened, cache)) }
    return checkSources(shard ? withoutShardFiles(options.files) : options.files, {
      ...options,
      imageFacts: data.imageFacts,
      snapshot: data.snapshot,
      recordsPlaybacks: needsGraphs(reportFilesOf(args)),
      executor: shard ? shardExecutor(executor, shard) : sharingReads(executor, options.files),
    })
  })
  return EXIT.ok
}

/** What `--watch` repeats. A wrong flag is rejected here, because no save can correct it. */
export function watchedCommand(args: ParsedArgs, onCompute?: QueryStore['onCompute']): WatchedCommand {
  requireWatchable(args, readsPipe(args))
  flagOptionsOf(args)
  const reports = reportFilesOf(args)
  const queries = newQueryStore({ loadsRepeatedly: true, onCompute })
  const withRecentEntries = recentEntries()
  const checkOnce = async ({ files, findConfig }: FileSystem): Promise<CheckedRun> => {
    beginRun(queries)
    const opened = await optionsToCheck(args, { files: { ...files, queries }, findConfig })
    const options = await withDownloads(args, opened)
    const checked = await withResultCache(args, options, async (cache) => {
      const recorded = { ...options, ...(cache && startRecording(options, withRecentEntries(cache))) }
      return checkWithProgress(recorded.files, { ...recorded, buildsGraphs: needsGraphs(reports) })
    })
    const report = withVerdict(checked, exitOptionsOf(args, options))
    return { report, format: formatOf(report, options, args, args.isSet('verbose')) }
  }
  return { args, reports, check: checkOnce }
}

async function mutate(args: ParsedArgs): Promise<number> {
  const { requireMutable, runMutate } = await import('../check/mutate/command.ts')
  requireMutable(args)
  const opened = await optionsToCheck(args)
  const options = workerThreadData() ? opened : await withDownloads(args, opened)
  return runMutate(args, options, poolOptions(args, options))
}

async function audit(args: ParsedArgs): Promise<number> {
  const { requireAuditable, runAudit } = await import('../check/audit.ts')
  requireAuditable(args)
  // A wrong level or file extension fails before the cluster is read.
  failOnOf(args)
  reportFilesOf(args)
  const options = await withFetched(args, await optionsToCheck(args))
  return print(await outputOf(await runAudit(args, options), options, args, args), args)
}

async function run(args: ParsedArgs): Promise<number> {
  if (args.isSet('audit')) return audit(args)
  if (args.isSet('mutate')) return mutate(args)
  requireOneCluster(args)
  // A wrong level fails before the checker runs.
  failOnOf(args)
  requireFixable(args, () => readsPipe(args))
  if (args.isSet('watch')) return (await import('../check/watch/session.ts')).watch(watchedCommand(args))
  if (args.isSet('list-lints')) {
    console.log(listOfLints())
    return EXIT.ok
  }
  if (args.isSet('emit-job') && !args.text('each')) return emitJob(args)
  if (args.text('image') !== undefined) throw new UsageError('--image is only used with --emit-job')
  const each = args.text('each')
  const shard = shardOf(args)
  const threadData = workerThreadData()
  if (each) return runEach(args, each.split(','))
  if (threadData) return runAsWorkerThread(args, threadData)
  if (shard) return runShard(args, shard)
  // This also validates the file extensions of `--report`, so that a wrong one fails before the checker runs.
  const buildsGraphs = needsGraphs(reportFilesOf(args))
  if (args.text('base') !== undefined && args.text('write-baseline') !== undefined)
    throw new UsageError(
      '--base checks only what changed, so the baseline would be incomplete. Use --write-baseline without --base',
    )
  const writeBaseline = baselineWriter(args.text('write-baseline'))
  const opened = await withDownloads(args, await optionsToCheck(args))
  const checkWith = async (input: Options): Promise<FreshOutput> => {
    const options = { ...input, buildsGraphs }
    const report = withPool(poolOptions(args, options), (pool) =>
      checkWithProgress(options.files, { ...options, executor: sharingReads(pool, options.files) }, pool.poll),
    )
    const checked = { report: writeBaseline(report), files: options.files }
    const fixed: CheckedFiles = searchesForFixes(args, report)
      ? await (await import('../check/run-fixes.ts')).withFixes(checked, options, args, (files) =>
          checkWithProgress(files, options),
        )
      : checked
    return {
      output: await outputOf(fixed.report, { ...options, files: fixed.files }, args, args, fixed.hasWriteFailed),
      secrets: report.secrets,
    }
  }
  if (readsPipe(args) || touchesNoInput(opened.files, opened)) return print((await checkWith(opened)).output, args)
  const output = await withResultCache(args, opened, (cache) => reusedOrChecked(cache, args, opened, checkWith))
  return print(output, args)
}

export const check: Subcommand = {
  name: 'check',
  usage: 'PATH… [flags]',
  ...CHECK_HELP,
  flags: CHECK_FLAGS,
  maxPositionals: Number.POSITIVE_INFINITY,
  completion: 'file',
  run,
}
