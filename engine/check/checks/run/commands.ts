/**
 * Prepares the shell scripts of a Check's steps for the simulated terminal, and turns their exit codes and output into
 * problems to report.
 *
 * A command that fails is an error, even if a fault caused the failure. With `mayFail`, the run goes on and the report
 * says why it failed. At the end of a run, a command without `&` gets `COMMAND_TIMEOUT` to finish, and its step has
 * failed after that.
 *
 * The expectations are `undecided` if a command needs something that is not modelled. If the step tolerates that
 * failure, with `|| true` or `mayFail`, an expectation that breaks is still `broken`. The notices of all commands are
 * listed among the assumptions.
 *
 * A selector in a command must match something, like one in a condition. `--ignore-not-found` says that it may match
 * nothing.
 */

import { terminalOf, type World } from '../../../cluster/world.ts'
import { isRunning } from '../../../shell/interpreter/tasks.ts'
import { parseScript } from '../../../shell/parse.ts'
import { MAIN_TASK } from '../../../shell/state.ts'
import { isRefusal, type Notice } from '../../../std/notice.ts'
import { similarName } from '../../../std/similar-name.ts'
import { lastKey, sortedEntries } from '../../../std/sorted.ts'
import { type Millis, minutes } from '../../../std/time.ts'
import type { StepCause, StepTranscript } from '../../findings/checks/step-cause.ts'
import type { CommandStep, Step } from '../file/check-file.ts'
import { firstFailedJob, isJobNotice, JOB_FAILED, reportsNoResources } from './command-output.ts'
import type { StepProblem } from './step-problem.ts'

export const TERMINAL = 'main'

/** How long a run waits at its end for commands that are still running. It exceeds the default progress deadline. */
export const COMMAND_TIMEOUT: Millis = minutes(15)

/** The shell does not keep the exit code of a background job, so the job prints it. */
function withJobReports(script: string, id: string): string {
  const parsed = parseScript(script)
  const jobs = 'script' in parsed ? parsed.script.filter(({ background }) => background) : []
  return jobs.reduce((text, { text: job }) => {
    // The job's text, then its `&`, which is not part of `&&` or `&>`.
    const pattern = new RegExp(`${job.trim().replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}\\s*&(?![&>])`)
    return text.replace(pattern, () => `{ ${job.trim()} || echo "${id}: ${JOB_FAILED} $?" >&2; } &`)
  }, script)
}

const stepNumberOf = ({ path }: Step): number => Number(path?.at(-1)) + 1

const stepId = (step: Step): string => `step ${stepNumberOf(step)}`

export const expectsFailure = ({ mayFail, refusal }: CommandStep): boolean => mayFail === true || refusal !== undefined

/** With `set -e`, a failure in the middle of a script is the script's exit code. */
export const lineFor = (step: CommandStep): string =>
  expectsFailure(step) ? `set +e; ${step.run}` : `set -e; ${withJobReports(step.run, stepId(step))}`

/** A position in the terminal's output. */
export const outputEnd = (world: World): number => (lastKey(terminalOf(world, TERMINAL).printed) ?? 0) + 1

export const outputSince = (world: World, position: number): readonly string[] =>
  sortedEntries(terminalOf(world, TERMINAL).printed, position)
    .map(([, { stream, text }]) => (stream === 'typed' ? '' : text))
    .join('')
    .split('\n')
    .filter((line) => line.trim() !== '' && !isJobNotice(line))

export const noticesSince = (world: World, position: number): readonly Notice[] =>
  sortedEntries(terminalOf(world, TERMINAL).printed, position).flatMap(([, { notices = [] }]) => notices)

export const lastExitCode = (world: World): number => terminalOf(world, TERMINAL).shell.tasks[MAIN_TASK]!.scope.lastCode

export const transcriptOfStep = (step: CommandStep, output: readonly string[]): StepTranscript => ({
  stepName: step.name,
  stepNumber: stepNumberOf(step),
  script: step.run,
  output,
})

const failedCommand = (step: CommandStep, exitCode: number, output: readonly string[]): StepProblem => ({
  kind: 'failed',
  path: step.path,
  cause: { type: 'command-failed', exitCode, ...transcriptOfStep(step, output) },
})

/** The first step with a background job that failed. `output` is that of the whole run. */
export function failedJob(
  steps: readonly Step[],
  output: readonly string[],
  noticesOf: (step: CommandStep) => readonly Notice[] = () => [],
): StepProblem | undefined {
  const job = firstFailedJob(output)
  if (!job) return undefined
  const step = steps.find((candidate) => job.label.endsWith(stepId(candidate)))
  return step && 'run' in step
    ? finishedCommandProblem(step, job.exitCode, job.outputBefore, false, noticesOf(step))
    : undefined
}

/**
 * How often a selector has matched nothing so far. kubectl then exits with 0 and often prints nothing, so only this
 * count shows it.
 */
export const emptySelectionsIn = (world: World): number => terminalOf(world, TERMINAL).emptySelections ?? 0

export const hasBackgroundCommand = (world: World): boolean =>
  Object.values(terminalOf(world, TERMINAL).shell.tasks).some((task) => task.job !== undefined && isRunning(task))

const SELECTOR_FLAG = /\s(?:-l|--selector)/

/**
 * The value of `emptySelectionsIn` above which the line is blamed for an empty selection. A line without a selector is
 * never blamed while a background job with one is running.
 */
export function emptySelectionLimit(world: World, line: string): number {
  const tasks = Object.values(terminalOf(world, TERMINAL).shell.tasks)
  const isJobSelecting = tasks.some(({ job = '', code }) => code === null && SELECTOR_FLAG.test(job))
  return isJobSelecting && !SELECTOR_FLAG.test(line) ? Number.POSITIVE_INFINITY : emptySelectionsIn(world)
}

/** As in `kubectl uncordon -l drained=yes || true`. */
const OPTIONAL_SELECTION = /\s(?:-l|--selector)[^;|\n]{1,500}\|\|\s*(?:true\b|:)/

/** If kubectl itself says that it found nothing, only `mayFail` excuses the step. */
export function selectedNothing({ run }: CommandStep, output: readonly string[], hasCountRisen: boolean): boolean {
  const isIgnored = run.includes('--ignore-not-found') && SELECTOR_FLAG.test(run)
  return reportsNoResources(output) ? hasCountRisen || isIgnored : hasCountRisen && !OPTIONAL_SELECTION.test(run)
}

export const COMMAND_NOT_FOUND = 127

const COMMON_COMMANDS = ['kubectl', 'helm', 'kustomize', 'sleep', 'echo', 'curl', 'grep', 'test']

/** The user's machine may have any program, such as `pg_dump`. A slip such as `kubctl` is a mistake in the Check. */
function lacksProgram(output: readonly string[]): boolean {
  const name = /([^\s:]+): command not found/.exec(output.join('\n'))?.[1]
  return name !== undefined && !similarName(name, COMMON_COMMANDS)
}

/** The problem of a step whose script has just ended. */
export function finishedCommandProblem(
  step: CommandStep,
  exitCode: number,
  output: readonly string[],
  hasEmptySelection: boolean,
  notices: readonly Notice[] = [],
): StepProblem | undefined {
  const { path } = step
  const transcript = transcriptOfStep(step, output)
  if (notices.some(isRefusal) || (exitCode === COMMAND_NOT_FOUND && lacksProgram(output))) {
    // A pipe also hides the exit code, but its author still needs what the command does.
    const isTolerated = expectsFailure(step) || (exitCode === 0 && step.run.includes('||'))
    const kind = isTolerated ? 'skipped' : 'unmodelled'
    return { kind, path, cause: { type: 'command-not-modelled', ...transcript } }
  }
  if (step.mayFail) return undefined
  if (exitCode !== 0 && !step.refusal) return failedCommand(step, exitCode, output)
  if (hasEmptySelection) return { kind: 'no match', path, cause: { type: 'selector-matched-nothing', ...transcript } }
  return undefined
}

export const unfinishedCommand = (
  step: CommandStep,
  output: readonly string[],
  blocksCommands: boolean,
): StepCause => ({
  type: 'command-unfinished',
  timeout: COMMAND_TIMEOUT,
  blocksCommands,
  ...transcriptOfStep(step, output),
})

/** The command line of a `kubectl drain` that is still running, in the foreground or the background. */
export function runningDrain(world: World): string | undefined {
  const frames = Object.values(terminalOf(world, TERMINAL).shell.tasks).flatMap((task) => task.frames)
  const programs = frames.flatMap((frame) => (frame.kind === 'program' ? [frame.argv] : []))
  return programs.find((argv) => /^(kubectl|k)$/.test(argv[0]!) && argv.includes('drain'))?.join(' ')
}

/** A blocked drain repeats two lines: the Pod that it evicts, and the refusal. */
export const unfinishedDrain = (script: string, output: readonly string[]): StepCause => ({
  type: 'drain-unfinished',
  timeout: COMMAND_TIMEOUT,
  script,
  output: output.slice(-2),
})
