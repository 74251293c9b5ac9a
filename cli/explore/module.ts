/**
 * Implements `kubefold explore FILE`, which tests a user's controllers in many simulated runs with injected faults. FILE is a module whose
 * default export is the options of the library's `explore`. A plan is the replayable record of one run.
 */
import type { Executor } from '../../engine/check/model/executor.ts'
import type { ExploreOptions, ExploreReport } from '../../engine/index.ts'
import { exploreWith } from '../../engine/library/explore/explore.ts'
import { mergedReport, type SearchPart } from '../../engine/library/explore/merge.ts'
import { shellWord } from '../../engine/std/shell-word.ts'
import { EXIT, type ParsedArgs, UsageError } from '../arguments/command.ts'
import { loadOptions } from '../disk/module-loader.ts'
import { fileDigest } from '../merge/inputs.ts'
import { damaged, type FoundShard, shardLine } from '../merge/shard-file.ts'
import { jobsOf, type Shard, shardOf, timeOf } from '../parallel/flags.ts'
import { withPool } from '../parallel/pool.ts'
import { shardExecutor } from '../parallel/shard-executor.ts'
import { runWorkerThread, workerThreadData } from '../parallel/worker-thread.ts'
import { replayText, requireSupportedFlags, searchArguments } from './flags.ts'
import { jobManifest } from './job.ts'

const MAX_RUNS = 10_000_000

const SCALING_FLAGS: readonly string[] = ['jobs', 'time', 'shard', 'shards', 'emit-job', 'image']
const SUPPORTED: readonly string[] = ['replay', 'runs', 'seed', 'json', 'require-coverage', ...SCALING_FLAGS]

function overridesOf(args: ParsedArgs): Partial<ExploreOptions> {
  requireSupportedFlags(args, SUPPORTED, 'a FILE')
  const replay = args.text('replay')
  const scaling = args.given.find((flag) => flag !== 'jobs' && SCALING_FLAGS.includes(flag))
  if (replay !== undefined && scaling)
    throw new UsageError(`--replay does a single run, so it cannot be used with --${scaling}`)
  return {
    ...(timeOf(args) !== undefined && { randomRuns: MAX_RUNS }),
    ...(replay !== undefined && { replay: replayText(replay, 'the plan') }),
    ...(args.given.includes('runs') && { randomRuns: args.number('runs', { min: 0, max: MAX_RUNS }) }),
    ...(args.given.includes('seed') && { seed: args.number('seed', { min: 0 }) }),
  }
}

/** `explore` throws only for invalid options and for errors in the module's set-up. */
function searchWith(file: string, options: ExploreOptions, executor: Executor, shard: Shard | undefined) {
  try {
    return exploreWith(options, {
      executor: shard ? shardExecutor(executor, shard) : executor,
      countsBaseline: !shard || shard.index === 1,
    })
  } catch (error) {
    throw new UsageError(`${file}: ${error instanceof Error ? error.message.replace(/^explore: /, '') : error}`)
  }
}

const lacksCoverage = ({ invariants, faults, isExhaustive }: ExploreReport): boolean =>
  !isExhaustive || invariants.some(({ exercised }) => exercised === 0) || faults.some(({ fired }) => fired === 0)

/** The commands that repeat the runs of a search with a time budget, one for each shard. */
function repetitions(args: ParsedArgs, parts: readonly SearchPart[]): readonly string[] {
  const command = `kubefold explore ${shellWord(args.positionals[0]!)}${args.given.includes('seed') ? ` --seed ${args.text('seed')}` : ''}`
  return parts.map(
    ({ randomRuns }, index) =>
      `${command} --runs ${randomRuns}${parts.length > 1 ? ` --shard ${index + 1}/${parts.length}` : ''}`,
  )
}

/** Returns the exit code. */
function printReport(parts: readonly SearchPart[], args: ParsedArgs, isJson: boolean): number {
  const report = mergedReport(parts)
  const { text, ...data } = report
  const repeat = args.text('time') === undefined ? undefined : repetitions(args, parts)
  const hasHint = !report.ok && args.text('replay') === undefined
  const paragraphs = [
    text,
    ...(repeat ? [['To repeat these runs:', ...repeat].join('\n  ')] : []),
    ...(hasHint ? [`To repeat a failure: kubefold explore ${shellWord(args.positionals[0]!)} --replay 'PLAN'`] : []),
  ]
  console.log(isJson ? JSON.stringify({ ...data, repeat }, null, 2) : paragraphs.join('\n\n'))
  return !report.ok || (args.isSet('require-coverage') && lacksCoverage(report)) ? EXIT.failed : EXIT.ok
}

/** `kubefold merge` for shards of a module. It does not load the module. */
export function mergeModule(shards: readonly FoundShard[], args: ParsedArgs, isJson: boolean): number {
  const parts = shards.map(({ result, source }) => {
    const { counts, failures } = result as Partial<SearchPart>
    if (![failures, counts?.faults, counts?.invariants].every(Array.isArray)) throw damaged(source)
    return result as SearchPart
  })
  return printReport(parts, args, isJson)
}

export async function exploreModule(file: string, args: ParsedArgs): Promise<number> {
  const overrides = overridesOf(args)
  if (args.isSet('emit-job')) {
    process.stdout.write(jobManifest(args))
    return EXIT.ok
  }
  const shard = shardOf(args)
  const data = workerThreadData()
  const load = async (): Promise<ExploreOptions> => ({ ...(await loadOptions(file)), ...overrides })
  if (data) {
    await runWorkerThread(data, async (executor) => searchWith(file, await load(), executor, shard))
    return EXIT.ok
  }
  const argv = ['explore', ...(shard ? [`--shard=${shard.index}/${shard.count}`] : []), ...searchArguments(args)]
  const options = await load()
  const { report, ...part } = withPool({ argv, jobs: jobsOf(args), time: timeOf(args) }, (pool) =>
    searchWith(file, options, pool, shard),
  )
  if (!shard) return printReport([part], args, args.isSet('json'))
  const inputs = { [file]: fileDigest(file) ?? '' }
  console.log(shardLine({ command: 'explore', arguments: searchArguments(args), inputs, shard, result: part }))
  return report.ok ? EXIT.ok : EXIT.failed
}
