/** `kubefold check`: reads the flags, runs the checker, and prints its report. */
import { DEFAULT_CONFIG } from '../engine/check/config/config.ts'
import type { Report } from '../engine/check/report.ts'
import { checkSources, loadEnvironment, type RunOptions } from '../engine/check/run.ts'
import { runChecksWith, tableText } from '../engine/check/spec/each.ts'
import { stepFiles } from '../engine/check/spec/input-source.ts'
import { loadConfig } from './check/config.ts'
import { diskFiles, manifestFiles, readStandardInput } from './check/files.ts'
import { CHECK_FLAGS, nodeCountOf, runsOf, scenariosOf, timeoutOf } from './check/flags.ts'
import { ABOUT, DETAILS } from './check/help.ts'
import { choiceOf, listOfLints } from './check/lints.ts'
import {
  annotations,
  exitCodeOf,
  reportFiles,
  reportJsonText,
  reportText,
  sourceReader,
  writeReports,
} from './check/report/index.ts'
import { EXIT, type ParsedArgs, type Subcommand, UsageError } from './command.ts'
import { startProgress } from './progress.ts'
import { seedOf } from './world-flags.ts'

/** `--each`: runs every Check against each of the other files, in place of its own manifests. */
async function runEach(args: ParsedArgs, paths: readonly string[]): Promise<number> {
  const [runs, checks] = [runsOf(args), manifestFiles(args.positionals)]
  const { environment } = loadEnvironment(
    diskFiles,
    await loadConfig(args.positionals, args.text('config')),
    nodeCountOf(args),
  )
  const options = { seed: seedOf(args), environment, ...(runs !== undefined && { runs }) }
  const rows = manifestFiles(paths).map(
    (other) =>
      [
        other.path,
        checks.flatMap((file) => runChecksWith(file, other, { ...options, find: stepFiles(diskFiles, file.path) })),
      ] as const,
  )
  process.stdout.write(tableText(rows))
  const verdicts = rows.flatMap(([, results]) => results.map(({ is }) => is))
  if (verdicts.length === 0) throw new UsageError(`--each: there is no Check in ${args.positionals.join(', ')}`)
  if (verdicts.includes('broken')) return EXIT.failed
  return verdicts.every((verdict) => verdict === 'held') ? EXIT.ok : EXIT.inconclusive
}

async function optionsOf(args: ParsedArgs): Promise<RunOptions> {
  const flags = {
    paths: args.positionals,
    exclude: args.list('exclude'),
    values: args.list('values').flatMap((files) => files.split(',')),
    set: args.list('set'),
    namespace: args.text('namespace'),
    seed: seedOf(args),
    timeout: timeoutOf(args),
    nodeCount: nodeCountOf(args),
    runs: runsOf(args),
    lints: choiceOf(args),
    scenarios: scenariosOf(args),
    isStatic: args.isSet('static'),
    forbidsAssumptions: args.isSet('no-assumptions'),
    allowsEmpty: args.isSet('allow-empty'),
    page: args.text('page')!,
  }
  const config = await loadConfig(args.positionals, args.text('config'))
  if (args.positionals.length === 0 && config === DEFAULT_CONFIG)
    throw new UsageError('name the files or folders to check, for example: kubefold check .')
  return { ...flags, config, stdin: readStandardInput(args.positionals) }
}

function checkWithProgress(options: RunOptions): Report {
  const progress = startProgress()
  try {
    return checkSources(diskFiles, { ...options, onProgress: (text) => progress.update(() => text) })
  } finally {
    progress.end()
  }
}

async function run(args: ParsedArgs): Promise<number> {
  if (args.isSet('list-lints')) {
    console.log(listOfLints())
    return EXIT.ok
  }
  const each = args.text('each')
  if (each) return runEach(args, each.split(','))
  const files = reportFiles(args.list('report').join(',') || undefined)
  const options = await optionsOf(args)
  const report = checkWithProgress(options)
  const exit = exitCodeOf(report, { strict: args.isSet('strict'), allowInconclusive: args.isSet('allow-inconclusive') })
  const isJson = args.isSet('json')
  const style = { exit, verbose: args.isSet('verbose'), readSource: sourceReader(options.stdin) }
  console.log(isJson ? reportJsonText(report, exit) : reportText(report, style))
  if (process.env.GITHUB_ACTIONS === 'true' && !isJson) console.log(annotations(report).join('\n'))
  writeReports(files, report, exit)
  return exit
}

export const check: Subcommand = {
  name: 'check',
  usage: 'PATH… [flags]',
  summary: ABOUT,
  details: DETAILS,
  flags: CHECK_FLAGS,
  maxPositionals: Number.POSITIVE_INFINITY,
  completion: 'file',
  run,
}
