/**
 * `kubefold check --watch`: checks, waits until something that the run read has changed, and checks again.
 *
 * A file of `--report` is written after each run, and always holds the whole report. `--fetch` contacts the servers
 * after every save, so it is better to run `kubefold fetch` once beforehand.
 */
import type { Report } from '../../../engine/check/model/results/report.ts'
import { type ParsedArgs, UsageError } from '../../arguments/command.ts'
import { errorText } from '../../process/printable.ts'
import { exitWhenOutputCloses } from '../../process/standard-streams.ts'
import type { FileSystem } from '../access.ts'
import { formatReports, type ReportContext, type ReportFile, writeReports } from '../report/files.ts'
import { reportText } from '../report/text.ts'
import { differenceFrom, type Known, knownAfter } from './difference.ts'
import { observeGit } from './git-inputs.ts'
import { type Inputs, type ReadFiles, recordInputs } from './inputs.ts'
import { changeHeading, differenceText, planText, type RunTextOptions, statusText, WAITING } from './text.ts'
import { waitForChange } from './wait.ts'

export interface CheckedRun {
  readonly report: Report
  readonly format: RunTextOptions & ReportContext
}

export interface WatchedCommand {
  readonly args: ParsedArgs
  readonly reports: readonly ReportFile[]
  readonly check: (fileSystem: FileSystem) => Promise<CheckedRun>
}

/** What the user has been told. It holds no report, so memory does not grow with the number of runs. */
interface Shown {
  readonly known?: Known
  readonly baseCommit?: string | undefined
  readonly plan?: string
  /** The verdict, or the error that ended the run. */
  readonly status?: string
}

interface Update {
  readonly shown: Shown
  readonly text: string
  readonly hasNews: boolean
  readonly error?: unknown
}

function reportUpdate(before: Shown, { report, format }: CheckedRun): Update {
  const plan = planText(report, format)
  const status = statusText(report, format)
  const shown = { baseCommit: report.base?.commit, plan, status }
  // A finding that has become part of the base is not fixed, so a new base gets a whole report.
  if (!before.known || shown.baseCommit !== before.baseCommit)
    return { shown: { ...shown, known: knownAfter(report) }, text: reportText(report, format), hasNews: true }
  const difference = differenceFrom(before.known, report)
  const newPlan = plan && plan !== before.plan ? `${plan}\n\n` : ''
  return {
    shown: { ...shown, known: difference.known },
    text: `${newPlan}${differenceText(difference, report, format)}\n${status}`,
    hasNews: difference.added.length + difference.fixed.length > 0 || plan !== before.plan || status !== before.status,
  }
}

function errorUpdate(before: Shown, error: unknown): Update {
  const message =
    error instanceof UsageError
      ? error.message.trimEnd()
      : `internal error. This is a bug; please report it.\n${(error as Error).stack ?? String(error)}`
  const status = `kubefold check: ${errorText(message)}`
  return { shown: { ...before, status }, text: status, hasNews: status !== before.status, error }
}

async function runOnce({ args, reports, check }: WatchedCommand, inputs: Inputs, before: Shown): Promise<Update> {
  try {
    observeGit(args, inputs)
    const run = await check(inputs.fileSystem)
    writeReports(reports, await formatReports(reports, run.report, run.format.exit, run.format))
    return reportUpdate(before, run)
  } catch (error) {
    return errorUpdate(before, error)
  }
}

function printUpdate({ text, error }: Update, changed: readonly string[]): void {
  if (changed.length > 0) console.log(`\n${changeHeading(changed)}\n`)
  if (error === undefined) console.log(text)
  else console.error(text)
  console.log(WAITING)
}

/** Yields after each run. */
export async function* watchRuns(command: WatchedCommand): AsyncGenerator<Inputs, never> {
  let shown: Shown = {}
  let changed: readonly string[] = []
  let readEarlier: ReadonlySet<string> = new Set()
  let files: ReadFiles = new Map()
  for (;;) {
    const inputs = recordInputs(
      command.reports.map(({ path }) => path),
      files,
    )
    const update = await runOnce(command, inputs, shown)
    files = inputs.release()
    // A new file causes a run, which may show that it is no input. That is not worth a message.
    const changedInputs = changed.filter((path) => readEarlier.has(path) || inputs.hasRead(path))
    if (changedInputs.length > 0) printUpdate(update, changedInputs)
    else if (update.hasNews) printUpdate(update, changed)
    shown = update.shown
    yield inputs
    changed = await waitForChange(inputs)
    readEarlier = new Set(changed.filter(inputs.hasRead))
  }
}

/**
 * Checks again after each change, until Ctrl-C or another signal ends the process, or the reader of its output has gone. It sets no
 * signal handler, because a handler could run only after the synchronous check.
 */
export async function watch(command: WatchedCommand): Promise<never> {
  exitWhenOutputCloses()
  const runs = watchRuns(command)
  for (;;) await runs.next()
}
