/** `kubefold check`: reads the flags, runs the checker, and prints its report. */
import { DEFAULT_CONFIG } from '../engine/check/config/config.ts'
import { runChecksWith, tableText } from '../engine/check/spec/each.ts'
import { stepFiles } from '../engine/check/spec/input-source.ts'
import { seedOf } from './begin.ts'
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
import { loadEnvironment, type RunOptions, runCheckCommand } from './check/run.ts'
import { EXIT, type Given, type Subcommand, UsageProblem } from './command.ts'

/** `--each`: runs every Check against each of the other files, in place of its own manifests. */
async function runEach(given: Given, paths: readonly string[]): Promise<number> {
  const [runs, checks] = [runsOf(given), manifestFiles(given.args)]
  const { environment } = loadEnvironment(await loadConfig(given.args, given.text('config')), nodeCountOf(given))
  const options = { seed: seedOf(given), environment, ...(runs !== undefined && { runs }) }
  const rows = manifestFiles(paths).map(
    (other) =>
      [
        other.path,
        checks.flatMap((file) => runChecksWith(file, other, { ...options, find: stepFiles(diskFiles, file.path) })),
      ] as const,
  )
  process.stdout.write(tableText(rows))
  const verdicts = rows.flatMap(([, results]) => results.map(({ is }) => is))
  if (verdicts.length === 0) throw new UsageProblem(`--each: there is no Check in ${given.args.join(', ')}`)
  if (verdicts.includes('broken')) return EXIT.found
  return verdicts.every((verdict) => verdict === 'held') ? EXIT.good : EXIT.inconclusive
}

async function optionsOf(given: Given): Promise<RunOptions> {
  const flags = {
    paths: given.args,
    exclude: given.list('exclude'),
    values: given.list('values').flatMap((files) => files.split(',')),
    set: given.list('set'),
    namespace: given.text('namespace'),
    seed: seedOf(given),
    timeout: timeoutOf(given),
    nodeCount: nodeCountOf(given),
    runs: runsOf(given),
    lints: choiceOf(given),
    scenarios: scenariosOf(given),
    isStatic: given.isOn('static'),
    forbidsAssumptions: given.isOn('no-assumptions'),
    page: given.text('page')!,
  }
  const config = await loadConfig(given.args, given.text('config'))
  if (given.args.length === 0 && config === DEFAULT_CONFIG)
    throw new UsageProblem('name the files or folders to check, for example: kubefold check .')
  return { ...flags, config, stdin: readStandardInput(given.args) }
}

async function run(given: Given): Promise<number> {
  if (given.isOn('list-lints')) {
    console.log(listOfLints())
    return EXIT.good
  }
  const each = given.text('each')
  if (each) return runEach(given, each.split(','))
  const files = reportFiles(given.text('report'))
  const options = await optionsOf(given)
  const report = await runCheckCommand(options)
  const exit = exitCodeOf(report, { strict: given.isOn('strict'), allowInconclusive: given.isOn('allow-inconclusive') })
  const isJson = given.isOn('json')
  const style = { exit, verbose: given.isOn('verbose'), readSource: sourceReader(options.stdin) }
  console.log(isJson ? reportJsonText(report, exit) : reportText(report, style))
  if (process.env.GITHUB_ACTIONS === 'true' && !isJson) console.log(annotations(report).join('\n'))
  writeReports(files, report, exit)
  return exit
}

export const check: Subcommand = {
  name: 'check',
  usage: 'PATH… [flags]',
  about: ABOUT,
  details: DETAILS,
  flags: CHECK_FLAGS,
  takes: Number.POSITIVE_INFINITY,
  run,
}
