/**
 * Implements `kubefold` in the simulated terminal of the course. It runs the checker of the installed command on the terminal's
 * files, in new simulated clusters, so the learner's cluster is unchanged. `tests/agreement/terminal.long.test.ts` compares the two.
 *
 * Left out: most flags, and with them report files, downloads and the writing of fixes. Any of the learner's files may be read, as if
 * they were all in one git work tree.
 */

import { strToU8 } from 'fflate'
import { HOME } from '../../cluster/terminal/terminal.ts'
import { type Flags, type FlagValues, type ParsedLine, parseFlags } from '../../kubectl/flags.ts'
import {
  absolutePath,
  type Command,
  type CommandHost,
  type CommandResult,
  isFileFailure,
  simpleCommand,
} from '../../shell/command.ts'
import { realPath } from '../../shell/real-path.ts'
import { boundedCache, getOrCompute } from '../../std/cache.ts'
import { EXIT } from '../../std/exit-codes.ts'
import { MAX_RUNS } from '../checks/file/max-runs.ts'
import { mutationOutcomeOf } from '../checks/mutants/outcome.ts'
import { mutationText } from '../checks/mutants/text.ts'
import { checkEach } from '../each.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import type { QueryStore } from '../model/files/query-store.ts'
import { FAIL_ON_LEVELS, type FailureThreshold } from '../model/results/report.ts'
import { mutateSources } from '../mutate.ts'
import type { RunOptions } from '../options.ts'
import { ask, newQueryStore, type Query, withQueryStore } from '../queries/store.ts'
import { EXIT_CODES } from '../report/results/exit-code.ts'
import { resolvedOptions } from '../run.ts'
import { type CheckWatcher, eachRunnerFor, observerFor } from './check-watcher.ts'
import { printFirstCheck } from './first-check.ts'
import {
  INIT_NEEDS_INSTALLED,
  INSTALLED_COMMANDS,
  INSTALLED_FLAGS,
  NEEDS_INSTALLED,
  withInstalledNote,
} from './installed-only.ts'
import { printReport } from './report.ts'
import { printRisks } from './risks.ts'
import { DEFAULT_SEED, runOptionsOf } from './run-options.ts'

/** Thrown and caught within this file. */
interface UsageError {
  readonly usage: string
}

function rejectUsage(usage: string): never {
  throw { usage } satisfies UsageError
}

type Invocation = Pick<CommandHost, 'argv' | 'files' | 'directory'>

function terminalFiles({ files, directory, argv }: Invocation): FileTree {
  const absolute = (path: string): string => absolutePath(directory, path)
  // On the user's own computer, the folder that became the home directory has only their files.
  const skipsSamples = argv.slice(2).some((word) => absolute(word) === HOME)
  const isListed = (path: string): boolean => !(skipsSamples && files.stat(absolute(path))?.isSample)
  const orReject = <Value>(path: string, result: Value | ReturnType<typeof files.read>): Value =>
    isFileFailure(result) ? rejectUsage(`there is no file or folder "${path}"`) : (result as Value)
  return {
    stat(path) {
      const found = files.stat(absolute(path))
      return found && { isFolder: found.kind === 'directory', size: found.size }
    },
    list: (path) =>
      orReject<readonly string[]>(path, files.list(absolute(path))).filter((name) => isListed(`${path}/${name}`)),
    read: (path) => strToU8(orReject<string>(path, files.read(absolute(path)))),
    realPath: (path) => realPath(files, absolute(path)) ?? absolute(path),
    normalize: (path) => path,
    reject: rejectUsage,
  }
}

/** Implements `--each`. */
function printEach(files: FileTree, options: RunOptions, flags: FlagValues, watcher?: CheckWatcher): CommandResult {
  if (flags.on('find-fixes'))
    rejectUsage('--find-fixes cannot be combined with --each, which replaces the manifests. Remove one of the two')
  if (flags.isSet('fail-on')) rejectUsage('--each does not support --fail-on. Use one of the two.')
  const runnerFor = watcher && eachRunnerFor(watcher, files, options.config)
  const { text, exit } = checkEach(files, { ...options, each: flags.list('each'), runnerFor })
  return { out: text, code: exit }
}

/** Implements `--mutate`. */
function testSpecs(files: FileTree, options: RunOptions, flags: FlagValues): CommandResult {
  const other = ['each', 'find-fixes', 'fail-on'].find((flag) => flags.isSet(flag))
  if (other)
    rejectUsage(`--mutate cannot be combined with --${other}, because it only tests the Checks. Remove one of the two`)
  const report = mutateSources(files, resolvedOptions(files, options))
  return { out: `${mutationText(report, flags.on('verbose'))}\n`, code: EXIT_CODES[mutationOutcomeOf(report)] }
}

const FLAGS: Flags = {
  each: { kind: 'stringSlice', help: 'Run the Checks with each of these files in place of their own manifests.' },
  'find-fixes': { kind: 'bool', help: 'Search for changes with which the broken Checks hold, and print a diff.' },
  mutate: { kind: 'bool', help: 'Plant mistakes in the manifests, and list which of them the Checks catch.' },
  verbose: { kind: 'bool', help: 'Print everything in full.' },
  'fail-on': { kind: 'string', help: 'Choose what fails the run: error, warning or advice.' },
  'self-contained': { kind: 'bool', help: 'Say that these files are everything that the cluster gets.' },
  runs: { kind: 'int', help: 'The number of runs of each Check. Overrides its "runs".' },
  seed: { kind: 'int', default: String(DEFAULT_SEED), help: 'The seed of the first cluster.' },
}

const INIT_FLAGS: Flags = {
  check: { kind: 'bool', help: 'Generate a first Check for the manifests.' },
  stdout: { kind: 'bool', help: 'Print it.' },
}

const RISKS_FLAGS: Flags = {
  all: { kind: 'bool', help: 'Show every risk, instead of the worst.' },
  verbose: { kind: 'bool', help: 'Also print the patches, and what was tested.' },
  application: { kind: 'string', help: 'The application to examine, if there are several.' },
  seed: FLAGS.seed!,
}

const USAGE = `usage: kubefold check PATH… [--verbose] [--find-fixes] [--fail-on LEVEL] [--self-contained] [--runs N] [--seed N]
       kubefold check PATH… --each FILE-OR-FOLDER [--runs N] [--seed N]
       kubefold check PATH… --mutate [--verbose] [--runs N] [--seed N]
       kubefold init --check --stdout [FILE-OR-FOLDER]
       kubefold risks FILE-OR-FOLDER… [--all] [--verbose] [--application NAME] [--seed N]
`

const USAGE_RESULT: CommandResult = { err: USAGE, code: EXIT.usage }

function requireFlags(flags: Flags, args: readonly string[]): ParsedLine {
  const parsed = parseFlags(flags, args)
  return 'problem' in parsed ? rejectUsage(`${parsed.problem}\n${USAGE.trimEnd()}`) : parsed
}

const HELM_VALUES_INSTEAD = 'Here, give the values under "sources" in kubefold.yaml.'

/** What to do here instead of using a flag of the installed command. */
const CHECK_ALTERNATIVES: Readonly<Record<string, string>> = {
  '--scenarios': 'In the project, "Run the trials" runs them.',
  '--skip-remedy': 'Here, leave out the changes that you do not want when you make them yourself.',
  '--fix': 'Here, print the changes with --find-fixes, and make them yourself.',
  '--exhaustive': 'Here, write "search: exhaustive" under "faults".',
  '--report': 'Here, read the timeline in the output.',
  '--fetch': 'Here, add the chart or the base to your files.',
  '--values': HELM_VALUES_INSTEAD,
  '--set': HELM_VALUES_INSTEAD,
  '--config': 'Here, check one folder at a time, with its nearest kubefold.yaml.',
}

const RISKS_ALTERNATIVES: typeof CHECK_ALTERNATIVES = {
  '--fix': 'Here, make the changes yourself.',
  '--save': 'Here, begin a Check with: kubefold init --check --stdout FOLDER',
  '--report': 'Here, read the output.',
  '--base': 'Here, run the command on both folders.',
  '--baseline': 'Here, accept a risk with an annotation.',
  '--write-baseline': 'Here, accept a risk with an annotation.',
}

function requireTerminalFlags(args: readonly string[], alternatives: typeof CHECK_ALTERNATIVES): void {
  const flag = args.map((arg) => arg.split('=')[0]!).find((name) => INSTALLED_FLAGS.includes(name))
  if (flag) rejectUsage(`${flag} ${NEEDS_INSTALLED}. ${alternatives[flag] ?? ''}`.trimEnd())
}

function failOnOf(flags: FlagValues): FailureThreshold['failOn'] {
  if (!flags.isSet('fail-on')) return undefined
  const text = flags.text('fail-on')
  const level = FAIL_ON_LEVELS.find((name) => name === text)
  return level ?? rejectUsage(`--fail-on must be error, warning or advice, not "${text}"`)
}

function runCheckVerb(files: FileTree, args: readonly string[], watcher?: CheckWatcher): CommandResult {
  requireTerminalFlags(args, CHECK_ALTERNATIVES)
  const { args: paths, values: flags } = requireFlags(FLAGS, args)
  const runs = flags.isSet('runs') ? flags.number('runs') : undefined
  if (runs !== undefined && !(runs >= 1 && runs <= MAX_RUNS)) rejectUsage(`--runs must be from 1 to ${MAX_RUNS}`)
  const isSelfContained = flags.on('self-contained') || undefined
  const options = runOptionsOf(files, { paths, seed: flags.number('seed'), runs, isSelfContained })
  if (paths.length === 0 && options.config === DEFAULT_CONFIG) return USAGE_RESULT
  if (flags.on('mutate')) return testSpecs(files, options, flags)
  if (flags.isSet('each')) return printEach(files, options, flags, watcher)
  const observe = watcher && observerFor(watcher, files, options.config)
  const request = { failOn: failOnOf(flags), findsFixes: flags.on('find-fixes'), verbose: flags.on('verbose') }
  return printReport(files, { ...options, observe }, request)
}

function runInitVerb(files: FileTree, args: readonly string[]): CommandResult {
  const parsed = requireFlags(INIT_FLAGS, args)
  if (parsed.args.length > 1) return USAGE_RESULT
  if (!parsed.values.on('check') || !parsed.values.on('stdout')) rejectUsage(INIT_NEEDS_INSTALLED)
  return printFirstCheck(files, parsed.args[0] ?? '.')
}

function runRisksVerb(files: FileTree, args: readonly string[]): CommandResult {
  requireTerminalFlags(args, RISKS_ALTERNATIVES)
  const parsed = requireFlags(RISKS_FLAGS, args)
  if (parsed.args.length === 0) return USAGE_RESULT
  const { args: paths, values } = parsed
  const options = {
    ...resolvedOptions(files, runOptionsOf(files, { paths, seed: values.number('seed') })),
    showsAll: values.on('all'),
    applicationName: values.text('application') || undefined,
  }
  return printRisks(files, options, values.on('verbose'))
}

function runVerb(files: FileTree, [, verb = '', ...args]: readonly string[], watcher?: CheckWatcher): CommandResult {
  try {
    if (verb === 'init') return runInitVerb(files, args)
    if (verb === 'risks') return withInstalledNote(runRisksVerb(files, args))
    if (INSTALLED_COMMANDS.includes(verb)) rejectUsage(`${verb} ${NEEDS_INSTALLED}.`)
    return verb === 'check' ? withInstalledNote(runCheckVerb(withQueryStore(files), args, watcher)) : USAGE_RESULT
  } catch (thrown) {
    const { usage } = thrown as Partial<UsageError>
    if (usage === undefined) throw thrown
    return { err: `kubefold: ${usage}\n`, code: EXIT.usage }
  }
}

export const runKubefold = (host: Invocation, watcher?: CheckWatcher): CommandResult =>
  runVerb(terminalFiles(host), host.argv, watcher)

const COMMAND_QUERY: Query<{ readonly files: FileTree }, readonly string[], CommandResult> = {
  name: 'terminal command',
  subjectOf: ([, verb = '']) => verb,
  compute: ({ files }, argv) => runVerb(files, argv),
  isShared: true,
}

const MAX_COMMAND_LINES = 32

const storesByCommandLine = boundedCache<string, QueryStore>(MAX_COMMAND_LINES)

/** A replay of a session enters a command again, and so does an exercise's solution with each seed. With the same files, it is not run again. */
export const kubefold: Command = simpleCommand((host) => {
  const line = JSON.stringify([host.directory, host.argv])
  const store = getOrCompute(storesByCommandLine, line, () => newQueryStore({ loadsRepeatedly: false }))
  return ask(store, COMMAND_QUERY, { files: terminalFiles(host) }, host.argv)
})
