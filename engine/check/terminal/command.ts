/**
 * Implements `kubefold` in the simulated terminal of the course. It runs Checks or checks plain manifests in new
 * simulated clusters, so the learner's cluster is unchanged.
 *
 * Left out: report files, scenarios, writing files, the choice of lints, and kubefold.yaml.
 */

import { strToU8 } from 'fflate'
import { type Flags, type FlagValues, type ParsedLine, parseFlags } from '../../kubectl/flags.ts'
import {
  absolutePath,
  type Command,
  type CommandHost,
  type CommandResult,
  isFileFailure,
  simpleCommand,
} from '../../shell/command.ts'
import { boundedCache, getOrCompute } from '../../std/cache.ts'
import { withoutConditionalPass } from '../findings/checks/check-conditional.ts'
import { faultCoverageLines } from '../findings/checks/fault-coverage-text.ts'
import { limitFailureLines, limitLines } from '../findings/checks/limit-text.ts'
import { heldTrafficLines } from '../findings/checks/traffic-results.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { fileText } from '../load/files/text.ts'
import type { Assumption } from '../model/assumption.ts'
import { type CheckResult, summarizeCheck } from '../model/check-result.ts'
import { type FileTree, isFolder, sortedNames } from '../model/file-tree.ts'
import { type Finding, findingText } from '../model/finding.ts'
import { awaitsAnswer } from '../model/grade.ts'
import { isCheck } from '../model/kinds.ts'
import type { Manifest } from '../model/manifest.ts'
import type { QueryStore } from '../model/query-store.ts'
import { mutateSources } from '../mutate.ts'
import { checkManifests } from '../plain-check/check-manifests.ts'
import { ask, newQueryStore, type Query } from '../queries/store.ts'
import { assumptionText } from '../report/results/phrases.ts'
import { awaitingText, questionLines } from '../report/results/question-wording.ts'
import { questionsAbout } from '../report/results/questions.ts'
import { limitOfCheck, withLimit } from '../specs/check-limit.ts'
import { type EachOptions, type FileCheckResult, runChecksWith, tableText } from '../specs/each.ts'
import type { CheckFile } from '../specs/file/check-file.ts'
import { MAX_RUNS } from '../specs/file/max-runs.ts'
import { inputSource, stepFiles } from '../specs/inputs/input-source.ts'
import { inputsFor, type TextFile } from '../specs/inputs/inputs.ts'
import { mutationOutcomeOf } from '../specs/mutants/outcome.ts'
import { mutationText } from '../specs/mutants/text.ts'
import { runCheck } from '../specs/run-check.ts'
import { type CheckWatcher, runWatched, runWatchedWith, sourceOfCheck } from './check-watcher.ts'
import { printFirstCheck } from './first-check.ts'
import { fixLines } from './fixes.ts'
import { withMaskedOutput } from './masked-output.ts'
import { printRisks } from './risks.ts'
import { runOptionsOf, type TerminalRequest } from './run-options.ts'

export { readCheckFile } from '../specs/file/read-check.ts'

const EXIT = { passed: 0, failed: 1, usage: 2, inconclusive: 4 } as const

/** Thrown and caught within this file. */
interface UsageError {
  readonly usage: string
}

function rejectUsage(usage: string): never {
  throw { usage } satisfies UsageError
}

type Invocation = Pick<CommandHost, 'argv' | 'files' | 'directory'>

interface TerminalOptions extends EachOptions {
  readonly watcher: CheckWatcher | undefined
}

function terminalFiles({ files, directory }: Invocation): FileTree {
  const realPath = (path: string) => absolutePath(directory, path)
  const orReject = <Value>(path: string, result: Value | ReturnType<typeof files.read>): Value =>
    isFileFailure(result) ? rejectUsage(`there is no file or folder "${path}"`) : (result as Value)
  return {
    stat(path) {
      const found = files.stat(realPath(path))
      return found && { isFolder: found.kind === 'directory', size: 0 }
    },
    list: (path) => orReject<readonly string[]>(path, files.list(realPath(path))),
    read: (path) => strToU8(orReject<string>(path, files.read(realPath(path)))),
    realPath,
    normalize: (path) => path,
    reject: rejectUsage,
  }
}

/** The file, or all manifests below the folder. */
function filesAt(files: FileTree, path: string): readonly TextFile[] {
  if (!files.stat(path)) return rejectUsage(`there is no file or folder "${path}"`)
  if (!isFolder(files, path)) return [{ path, text: fileText(files, path) }]
  return sortedNames(files, path)
    .map((name) => `${path.replace(/\/$/, '')}/${name}`)
    .filter((inner) => /\.(ya?ml|json)$/.test(inner) || isFolder(files, inner))
    .flatMap((inner) => filesAt(files, inner))
}

/** The output for one Check, or for one file of plain manifests. */
interface Section {
  readonly findings: readonly Finding[]
  readonly assumptions?: readonly Assumption[]
  /** What the runs of a Check have measured and tried. */
  readonly details?: readonly string[]
  readonly summary: string
  readonly check?: CheckResult
}

/** Runs the Checks of a file. A file without any is checked as plain manifests. */
function checkFile(files: FileTree, { path, text }: TextFile, options: TerminalOptions): readonly Section[] {
  const { manifests, findings } = readManifests(text, path)
  if (findings.some(({ severity }) => severity === 'error')) return [{ findings, summary: `${path} was not checked` }]
  if (manifests.length === 0) return rejectUsage(`there is no Kubernetes object in "${path}"`)
  const [first, ...others] = checkDocuments(files, manifests, options)
  return [{ ...first!, findings: [...findings, ...first!.findings] }, ...others]
}

function checkDocuments(
  files: FileTree,
  manifests: readonly Manifest[],
  { watcher, ...options }: TerminalOptions,
): readonly Section[] {
  const checks = manifests.filter(({ object }) => isCheck(object))
  if (checks.length === 0) return [checkManifests(manifests, options.seed)]
  return checks.map((manifest) => {
    const inputsOf = (check: CheckFile) => inputsFor(check, inputSource(files, manifest, manifests))
    const checkOptions = { manifest, inputsOf, validatesVary: true, ...options }
    const searched = watcher
      ? runWatched(watcher, sourceOfCheck(files, manifest, manifests), checkOptions)
      : runCheck(checkOptions)
    const result = withLimit(searched, limitOfCheck(checkOptions))
    const details = [
      ...heldTrafficLines(result),
      ...faultCoverageLines(result),
      ...limitLines(result.limit),
      ...indentedBelowFirst(limitFailureLines(result.limit)),
    ]
    // The course teaches no pass that rests on a guess about a program.
    const findings = result.findings.map(withoutConditionalPass)
    return { ...result, findings, details, summary: summarizeCheck(result), check: result }
  })
}

const indentedBelowFirst = (lines: readonly string[]): readonly string[] =>
  lines.map((line, index) => (index === 0 ? line : `    ${line}`))

const NO_CONFIG = 'Only the kubefold that you install on your computer reads kubefold.yaml.'

function sectionLines({ findings, assumptions = [], details = [], summary }: Section): readonly string[] {
  const questions = questionsAbout(findings)
  const awaiting = findings.filter(awaitsAnswer)
  return [
    ...findings.map(findingText),
    ...assumptions.map(assumptionText),
    ...questions.map(questionLines).flatMap(indentedBelowFirst),
    ...(questions.length > 0 ? [NO_CONFIG] : []),
    ...details,
    awaiting.length > 0 ? `${summary}; ${awaitingText(awaiting)}.` : `${summary}.`,
  ]
}

function checkAll(
  files: FileTree,
  inputs: readonly TextFile[],
  options: TerminalOptions,
  findsFixes: boolean,
): CommandResult {
  const sections = inputs.flatMap((file) => checkFile(files, file, options))
  const findings = sections.flatMap((section) => section.findings)
  const checks = sections.flatMap(({ check }) => check ?? [])
  const fixes = findsFixes ? fixLines(files, { ...options, checks, paths: inputs.map(({ path }) => path) }) : []
  const out = `${[...sections.flatMap(sectionLines), ...fixes].join('\n')}\n`
  if (findings.some(({ severity, isInconclusive }) => severity === 'error' && !isInconclusive))
    return { out, code: EXIT.failed }
  return { out, code: findings.some(({ isInconclusive }) => isInconclusive) ? EXIT.inconclusive : EXIT.passed }
}

/** Implements `--each`: runs the Checks with each file at `paths` in place of their own manifests. */
function checkEach(
  files: FileTree,
  checks: readonly TextFile[],
  paths: readonly string[],
  { watcher, ...options }: TerminalOptions,
): CommandResult {
  const resultsWith = (manifests: TextFile): readonly FileCheckResult[] => {
    const run: EachOptions['run'] = watcher && ((given) => runWatchedWith(watcher, files, manifests, given))
    return checks.flatMap((file) =>
      runChecksWith(file, manifests, { ...options, run, find: stepFiles(files, file.path) }),
    )
  }
  const rows = paths.flatMap((path) => filesAt(files, path)).map((file) => [file.path, resultsWith(file)] as const)
  const verdicts = rows.flatMap(([, results]) => results.map(({ is }) => is))
  if (verdicts.length === 0) return rejectUsage('--each needs at least one Check and one file of manifests')
  const out = tableText(rows)
  if (verdicts.includes('broken')) return { out, code: EXIT.failed }
  return { out, code: verdicts.includes('unknown') ? EXIT.inconclusive : EXIT.passed }
}

/** Implements `--mutate`. */
function testSpecs(files: FileTree, request: TerminalRequest, flags: FlagValues): CommandResult {
  const other = ['each', 'find-fixes'].find((flag) => flags.isSet(flag))
  if (other)
    rejectUsage(`--mutate cannot be combined with --${other}, because it only tests the Checks. Remove one of the two`)
  const report = mutateSources(files, runOptionsOf(request))
  return { out: `${mutationText(report, flags.on('verbose'))}\n`, code: EXIT[mutationOutcomeOf(report)] }
}

const FLAGS: Flags = {
  each: { kind: 'stringSlice', help: 'Run the Checks with each of these files in place of their own manifests.' },
  'find-fixes': { kind: 'bool', help: 'Search for changes with which the broken Checks hold, and print a diff.' },
  mutate: { kind: 'bool', help: 'Plant mistakes in the manifests, and list which of them the Checks catch.' },
  verbose: { kind: 'bool', help: 'With --mutate, list every mistake.' },
  runs: { kind: 'int', help: 'The number of runs of each Check. Overrides its "runs".' },
  seed: { kind: 'int', default: '1', help: 'The seed of the first cluster.' },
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

const USAGE = `usage: kubefold check FILE… [--each FILE-OR-FOLDER] [--find-fixes] [--runs N] [--seed N]
       kubefold check FILE… --mutate [--verbose] [--runs N] [--seed N]
       kubefold init --check --stdout [FILE-OR-FOLDER]
       kubefold risks FILE-OR-FOLDER… [--all] [--verbose] [--application NAME] [--seed N]
`

const USAGE_RESULT: CommandResult = { err: USAGE, code: EXIT.usage }

function requireFlags(flags: Flags, args: readonly string[]): ParsedLine {
  const parsed = parseFlags(flags, args)
  return 'problem' in parsed ? rejectUsage(`${parsed.problem}\n${USAGE.trimEnd()}`) : parsed
}

const NEEDS_INSTALLED = 'needs the kubefold that you install on your computer'

/** The flags of the installed command that lessons mention, and what to do here instead. */
const INSTALLED_FLAGS: Readonly<Record<string, string>> = {
  '--scenarios': 'In the project, "Run the trials" runs them.',
  '--skip-remedy': 'Here, leave out the changes that you do not want when you make them yourself.',
  '--fix': 'Here, print the changes with --find-fixes, and make them yourself.',
  '--exhaustive': 'Here, write "search: exhaustive" under "faults".',
  '--report': 'Here, read the timeline in the output.',
}

const INSTALLED_RISKS_FLAGS: typeof INSTALLED_FLAGS = {
  '--fix': 'Here, make the changes yourself.',
  '--save': 'Here, begin a Check with: kubefold init --check --stdout FOLDER',
  '--report': 'Here, read the output.',
  '--base': 'Here, run the command on both folders.',
  '--baseline': 'Here, accept a risk with an annotation.',
  '--write-baseline': 'Here, accept a risk with an annotation.',
}

function requireTerminalFlags(args: readonly string[], installed = INSTALLED_FLAGS): void {
  for (const [flag, instead] of Object.entries(installed))
    if (args.some((arg) => arg.split('=')[0] === flag)) rejectUsage(`${flag} ${NEEDS_INSTALLED}. ${instead}`)
}

function checkPaths(
  files: FileTree,
  paths: readonly string[],
  flags: FlagValues,
  watcher?: CheckWatcher,
): CommandResult {
  const runs = flags.isSet('runs') ? flags.number('runs') : undefined
  if (runs !== undefined && !(runs >= 1 && runs <= MAX_RUNS)) rejectUsage(`--runs must be from 1 to ${MAX_RUNS}`)
  const options = { seed: flags.number('seed'), ...(runs !== undefined && { runs }) }
  const inputs = paths.flatMap((path) => filesAt(files, path))
  if (inputs.length === 0) rejectUsage(`there are no manifests in ${paths.join(', ')}`)
  if (flags.on('mutate')) return testSpecs(files, { ...options, paths }, flags)
  if (!flags.isSet('each')) return checkAll(files, inputs, { ...options, watcher }, flags.on('find-fixes'))
  if (flags.on('find-fixes'))
    rejectUsage('--find-fixes cannot be combined with --each, which replaces the manifests. Remove one of the two')
  return checkEach(files, inputs, flags.list('each'), { ...options, watcher })
}

function runCheckVerb(files: FileTree, args: readonly string[], watcher?: CheckWatcher): CommandResult {
  requireTerminalFlags(args)
  const parsed = requireFlags(FLAGS, args)
  return parsed.args.length === 0 ? USAGE_RESULT : checkPaths(files, parsed.args, parsed.values, watcher)
}

function runInitVerb(files: FileTree, args: readonly string[]): CommandResult {
  const parsed = requireFlags(INIT_FLAGS, args)
  if (parsed.args.length > 1) return USAGE_RESULT
  if (!parsed.values.on('check') || !parsed.values.on('stdout'))
    rejectUsage(
      `init ${NEEDS_INSTALLED} to write a file. Here, run: kubefold init --check --stdout FOLDER > check.yaml`,
    )
  return printFirstCheck(files, parsed.args[0] ?? '.')
}

function runRisksVerb(files: FileTree, args: readonly string[]): CommandResult {
  requireTerminalFlags(args, INSTALLED_RISKS_FLAGS)
  const parsed = requireFlags(RISKS_FLAGS, args)
  if (parsed.args.length === 0) return USAGE_RESULT
  const { args: paths, values } = parsed
  const options = {
    ...runOptionsOf({ paths, seed: values.number('seed') }),
    showsAll: values.on('all'),
    applicationName: values.text('application') || undefined,
  }
  return printRisks(files, options, values.on('verbose'))
}

function runVerb(files: FileTree, [, verb, ...args]: readonly string[], watcher?: CheckWatcher): CommandResult {
  try {
    if (verb === 'init') return runInitVerb(files, args)
    if (verb === 'risks') return runRisksVerb(files, args)
    if (verb !== 'check') return USAGE_RESULT
    return withMaskedOutput(files, (watched) => runCheckVerb(watched, args, watcher))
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
