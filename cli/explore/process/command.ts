/**
 * Implements `kubefold explore FILE.yaml`, which tests a controller that runs as a real process, and the merging of its
 * shards.
 *
 * On Ctrl-C or SIGTERM, the command still prints what it has found, writes the report, and exits with 130 or 143.
 */
import { shellWord } from '../../../engine/std/shell-word.ts'
import { EXIT, type ParsedArgs, UsageError } from '../../arguments/command.ts'
import { filesWithDigestRecording } from '../../check/shards.ts'
import { diskFiles } from '../../disk/files.ts'
import { writeOutputs } from '../../disk/write-output.ts'
import { damaged, type FoundShard, shardLine } from '../../merge/shard-file.ts'
import { jobsOf, shardOf, timeOf } from '../../parallel/flags.ts'
import { jsonText } from '../../process/printable.ts'
import { startTimedProgress } from '../../process/progress.ts'
import { replayText, requireSupportedFlags, searchArguments } from '../flags.ts'
import { jobManifest } from '../job.ts'
import { inputsOf } from './inputs.ts'
import { hasOnlyLoopback, rerunWithLoopback } from './loopback.ts'
import { isInShard } from './points.ts'
import { prepareWorld } from './prepare.ts'
import { readExploration } from './read.ts'
import { readPoint } from './replay.ts'
import { junitOf, type Repetition, reportOf } from './report.ts'
import { type SearchOptions, type SearchPart, searchProcess } from './search.ts'
import type { Exploration } from './spec.ts'
import { interruptible } from './stop.ts'

const SCALING_FLAGS: readonly string[] = ['time', 'shard', 'shards', 'emit-job', 'image']
const SUPPORTED: readonly string[] = [
  ...['replay', 'no-faults', 'loopback', 'json', 'report', 'logs', 'require-coverage', 'jobs'],
  ...SCALING_FLAGS,
]

function rejectConflictingFlags({ given }: ParsedArgs): void {
  const [single, other] = ['replay', 'no-faults', ...SCALING_FLAGS].filter((flag) => given.includes(flag))
  if (other && !SCALING_FLAGS.includes(single!)) throw new UsageError(`--${single} cannot be used with --${other}`)
  if (given.includes('report') && given.some((flag) => flag !== 'time' && SCALING_FLAGS.includes(flag)))
    throw new UsageError('a shard writes no report. Give --report to `kubefold merge`')
}

/** Call it before the search, so that a wrong extension fails at once. */
function reportPaths(args: ParsedArgs): readonly string[] {
  const paths = args.list('report').flatMap((value) => value.split(','))
  const unknown = paths.find((path) => !/\.(xml|json)$/i.test(path))
  if (unknown === undefined) return paths
  throw new UsageError(`--report: "${unknown}" has no known format. Use .xml (JUnit) or .json.`)
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch (error) {
    throw new UsageError(
      `--replay is not valid JSON: ${(error as Error).message}. Copy it from the report of a failure.`,
    )
  }
}

function optionsOf(spec: Exploration, args: ParsedArgs): SearchOptions {
  const jobs = jobsOf(args)
  const shard = shardOf(args)
  const value = args.text('replay')
  const text = value === undefined ? undefined : replayText(value, 'the fault point')
  return {
    jobs: jobs.isExplicit ? jobs.count : undefined,
    time: timeOf(args),
    began: performance.now(),
    isSelected: shard && ((point) => isInShard(point, shard)),
    replay: text === undefined ? undefined : readPoint(parseJson(text), spec, '--replay'),
    isFaultFree: args.isSet('no-faults'),
    needsOwnRuns: args.isSet('require-coverage'),
  }
}

const repetitionOf =
  (args: ParsedArgs): Repetition =>
  ({ point }) => {
    const flags = [
      ...(args.isSet('loopback') ? ['--loopback'] : []),
      ...(point ? ['--replay', JSON.stringify(point)] : ['--no-faults']),
    ]
    return `To repeat it: kubefold explore ${[args.positionals[0]!, ...flags].map(shellWord).join(' ')}`
  }

/** `args` are those of the search, and `output` those of the command that prints. Returns the exit code. */
function printReport(parts: readonly SearchPart[], args: ParsedArgs, output: ParsedArgs): number {
  const report = reportOf(parts, repetitionOf(args))
  const { text, ...data } = report
  console.log(output.isSet('json') ? jsonText(data) : text)
  const files = reportPaths(output).map((path) => ({
    path,
    contents: /\.xml$/i.test(path) ? junitOf(parts[0]!, report, repetitionOf(args)) : `${jsonText(data)}\n`,
  }))
  writeOutputs(files, '--report: ')
  const lacksCoverage = report.points.some(({ outcome }) => outcome === 'not tried' || outcome === 'never fired')
  if (report.failures.length > 0) return EXIT.failed
  if (args.isSet('require-coverage') && lacksCoverage) {
    console.error('--require-coverage: a point was not tried or never fired. Raise --time, or narrow faults.kinds.')
    return EXIT.failed
  }
  return report.ok ? EXIT.ok : EXIT.inconclusive
}

/** `kubefold merge` for shards of an Exploration. It does not read the file. */
export function mergeExploration(shards: readonly FoundShard[], args: ParsedArgs, output: ParsedArgs): number {
  reportPaths(output)
  const parts = shards.map(({ result, source }) => {
    const { points, failures, unconfirmed, masks, notes, expectations, seconds } = result as Partial<SearchPart>
    const lists = [points, failures, unconfirmed, masks, notes, expectations]
    if (typeof seconds !== 'number' || !lists.every(Array.isArray)) throw damaged(source)
    return result as SearchPart
  })
  return printReport(parts, args, output)
}

export async function exploreFile(file: string, args: ParsedArgs): Promise<number> {
  requireSupportedFlags(args, SUPPORTED, 'an Exploration')
  rejectConflictingFlags(args)
  reportPaths(args)
  const spec = readExploration(file)
  const isLoopback = args.isSet('loopback') || spec.controller.network === 'loopback'
  if (args.isSet('emit-job')) {
    if (isLoopback)
      throw new UsageError(
        'the Pods of --emit-job may not create a network namespace. Remove --loopback and `controller.network: loopback`, and deny their egress with a NetworkPolicy',
      )
    // A wrong flag fails here, and not in every Pod.
    timeOf(args)
    process.stdout.write(jobManifest(args))
    return EXIT.ok
  }
  const options = optionsOf(spec, args)
  if (isLoopback && !hasOnlyLoopback()) return rerunWithLoopback()
  const shard = shardOf(args)
  const manifests = new Map<string, string>()
  const prepared = await prepareWorld(spec, shard ? filesWithDigestRecording(diskFiles, manifests) : diskFiles)
  prepared.logs.parent = args.text('logs')
  const inputs = shard ? inputsOf(spec, manifests) : {}
  const progress = startTimedProgress()
  const onProgress = (text: string): void => progress.update(() => `Exploring: ${text}`)
  const [part, signalCode] = await interruptible((signal) =>
    searchProcess(prepared, { ...options, onProgress, signal }).finally(progress.end),
  )
  if (prepared.logs.parent !== undefined && prepared.logs.path && !shard && !args.isSet('json'))
    console.error(`The log of each run is in ${prepared.logs.path}`)
  if (signalCode !== undefined) {
    console.error('Interrupted. These are the findings so far.')
    printReport([part], args, args)
    return signalCode
  }
  if (!shard) return printReport([part], args, args)
  console.log(shardLine({ command: 'explore', arguments: searchArguments(args), inputs, shard, result: part }))
  return part.failures.length > 0 ? EXIT.failed : EXIT.ok
}
