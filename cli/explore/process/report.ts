/**
 * The report of an Exploration, from the result of its search or of all its shards: as data, as text and as JUnit XML.
 *
 * A failure is unconfirmed if no repetition of its run showed it again.
 */
import type { PointResult, ProcessFailure, ProcessReport } from '../../../engine/library/process-types.ts'
import { groupBy } from '../../../engine/std/group-by.ts'
import { counted } from '../../../engine/std/plural.ts'
import { junitXml, type TestCase } from '../../check/report/junit.ts'
import { printableLines, withoutWorkflowCommand } from '../../process/printable.ts'
import { effectDigest, groupOf, worstFirst } from './causes.ts'
import { isUndecided } from './fault-free.ts'
import { pointText } from './points.ts'
import type { SearchPart } from './search.ts'

/** Says how to repeat the run of a failure. */
export type Repetition = (failure: ProcessFailure) => string

type Data = Omit<ProcessReport, 'text'>

const MAX_LISTED = 8
const ONLY_SHARED = 'Passed only in a run with other faults'
const MORE_TIME = 'Raise it, or lower timing.patience: a fault-free run may wait that long after each step.'

const indented = (lines: readonly string[]): readonly string[] =>
  lines.flatMap((line) => line.split('\n')).map((line) => `  ${line}`)

const shortened = (lines: readonly string[]): readonly string[] =>
  lines.length > MAX_LISTED + 1 ? [...lines.slice(0, MAX_LISTED), `and ${lines.length - MAX_LISTED} more`] : lines

const section = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length > 0 ? [[title, ...indented(lines)].join('\n')] : []

function causeText({ point, hasFired, earlierPoints }: ProcessFailure): string {
  if (!point) return 'without any fault'
  if (earlierPoints) return `in a shared run with ${[...earlierPoints, point].map(pointText).join(', then ')}`
  return `${hasFired ? 'with' : 'before the fault'} ${pointText(point)}`
}

function repetitionText(failure: ProcessFailure, repetition: Repetition): string {
  if (!failure.earlierPoints) return repetition(failure)
  return [
    'Any of these faults, or their combination, may be the cause. A replay injects only one, so try each.',
    ...failure.earlierPoints.map((point) => repetition({ ...failure, point })),
    repetition(failure),
  ].join('\n')
}

/** The confirmed failure under which the text lists an unconfirmed one, in one line. */
const confirmedAlike = ({ failures }: Data, unconfirmed: ProcessFailure): ProcessFailure | undefined =>
  failures.find((failure) => unconfirmed.hasFired && effectDigest(failure) === effectDigest(unconfirmed))

function failureLines(failure: ProcessFailure, report: Data, repetition: Repetition): readonly string[] {
  const { step, problems, occurrences, attempts, timeline, log } = failure
  const alike = report.unconfirmed.filter((one) => confirmedAlike(report, one) === failure)
  const others = report.points
    .filter((result) => result.outcome === 'failed' && groupOf(result) === groupOf(failure))
    .map(({ point }) => pointText(point))
    .filter((text) => !failure.point || text !== pointText(failure.point))
  return [
    shortened(problems).join('\n'),
    `It failed in step "${step}", in ${occurrences} of ${counted(attempts, 'run')}.`,
    ...section('Timeline, in real time:', timeline),
    ...section('Log of the process:', log),
    ...(failure.logFile ? [`The whole log: ${failure.logFile}`] : []),
    ...section('The same failure occurs with:', shortened(others)),
    ...section('The same symptom also occurred, unconfirmed:', shortened(alike.map(causeText))),
    repetitionText(failure, repetition),
  ].flatMap((paragraph, index) => (index < 2 ? [paragraph] : ['', paragraph]))
}

const withOutcome = (points: readonly PointResult[], ...outcomes: PointResult['outcome'][]): readonly PointResult[] =>
  points.filter(({ outcome }) => outcomes.includes(outcome))

function verdictText(report: Data): string {
  const { failures, unconfirmed } = report
  if (failures.length > 0) return counted(failures.length, 'distinct failure')
  if (unconfirmed.length > 0) return counted(unconfirmed.length, 'unconfirmed failure')
  return isUndecided(report) ? 'No verdict' : 'No failure'
}

function summary(report: Data): string {
  const { failures, runs, seconds, points } = report
  const row = (name: string, ...cells: readonly (string | number)[]): string =>
    `  ${name.padEnd(24)}${cells.map((cell) => String(cell).padStart(8)).join('')}`
  const table = [...groupBy(points, ({ point }) => point.fault)].map(([fault, some]) =>
    row(
      fault,
      some.length,
      withOutcome(some, 'passed', 'failed', 'unconfirmed').length,
      withOutcome(some, 'failed').length,
    ),
  )
  const untried = withOutcome(points, 'not tried').length
  const shared = points.filter(({ onlyInSharedRun }) => onlyInSharedRun).length
  const total = counted(points.length, 'fault point')
  return [
    `${verdictText(report)} in ${counted(runs, 'run')}, which took ${seconds.toFixed(1)}s.`,
    ...(table.length > 0 ? [row('FAULT', 'POINTS', 'FIRED', 'FAILED'), ...table.sort()] : []),
    ...(failures.some(({ point }) => !point) ? ['No fault was injected, because the fault-free run fails.'] : []),
    ...(shared > 0 ? [`${ONLY_SHARED}: ${shared} of ${total}.`] : []),
    ...(untried > 0 ? [`Not tried: ${untried} of ${total}.`] : []),
  ].join('\n')
}

function reportText(report: Data, repetition: Repetition): string {
  const failures = (title: string, some: readonly ProcessFailure[]): readonly string[] =>
    some.flatMap((one, index) =>
      section(`${title} ${index + 1}, ${causeText(one)}:`, failureLines(one, report, repetition)),
    )
  const unfired = withOutcome(report.points, 'never fired').map(({ point }) => pointText(point))
  const unconfirmed = report.unconfirmed.filter((one) => !confirmedAlike(report, one))
  const text = [
    ...failures('Failure', report.failures),
    ...failures('Unconfirmed failure', unconfirmed),
    ...section('Notes:', report.notes),
    ...section('Not compared, because they differ between fault-free runs:', shortened(report.masks)),
    ...section('Fault points that never fired:', shortened(unfired)),
    ...section('Inconclusive:', report.inconclusive),
    summary(report),
  ].join('\n\n')
  return printableLines(text)
    .map((line) => withoutWorkflowCommand(line).trimEnd())
    .join('\n')
}

function noFaultReason(points: readonly PointResult[]): string {
  if (withOutcome(points, 'not tried').length > 0)
    return `no run injected a fault. The time budget may have ended first. ${MORE_TIME}`
  return 'no run injected a fault, because the process reached no fault point. If its writes have changed, run a whole search to find the new points.'
}

/** An expectation is tested if any shard has tested it. */
function gapsOf(parts: readonly SearchPart[]): readonly string[] {
  if (parts.some(({ isInterrupted }) => isInterrupted)) return ['the search was interrupted.']
  if (parts.some(isUndecided))
    return [`no run injected a fault, because the time budget ended during the fault-free runs. ${MORE_TIME}`]
  const points = parts.flatMap((part) => part.points)
  const hasFired = withOutcome(points, 'passed', 'unconfirmed').length > 0
  return [
    ...parts[0]!.expectations.flatMap(({ title, gap }, index) =>
      parts.every(({ expectations }) => expectations[index]?.gap) ? [`${title} was not tested: ${gap}`] : [],
    ),
    ...(points.length === 0 && parts[0]!.wantsFaults
      ? ['no fault point was found, because no kind in faults.kinds applies to what the process does. Add other kinds.']
      : []),
    ...(parts.some(({ unconfirmed }) => unconfirmed.some(({ attempts }) => attempts === 1))
      ? ['the time budget ended before a failure was confirmed. Repeat its fault point, or raise the budget.']
      : []),
    ...(points.length > 0 && !hasFired ? [noFaultReason(points)] : []),
  ]
}

const distinct = (failures: readonly ProcessFailure[]): readonly ProcessFailure[] =>
  worstFirst([...groupBy(failures, groupOf).values()].map(([first]) => first!))

export function reportOf(parts: readonly SearchPart[], repetition: Repetition): ProcessReport {
  const failures = distinct(parts.flatMap((part) => part.failures))
  const inconclusive = failures.length > 0 ? [] : gapsOf(parts)
  const data: Data = {
    ok: failures.length === 0 && inconclusive.length === 0,
    runs: parts.reduce((sum, { runs }) => sum + runs, 0),
    seconds: Math.max(...parts.map(({ seconds }) => seconds)),
    points: parts.flatMap(({ points }) => points),
    failures,
    unconfirmed: distinct(parts.flatMap(({ unconfirmed }) => unconfirmed)).filter(
      (one) => !failures.some((failure) => groupOf(failure) === groupOf(one)),
    ),
    inconclusive,
    masks: [...new Set(parts.flatMap(({ masks }) => masks))],
    notes: [...new Set(parts.flatMap(({ notes }) => notes))],
  }
  return { ...data, text: reportText(data, repetition) }
}

/** A test case for the fault-free run, for each fault point, and for each reason why the search is inconclusive. An interruption is an error. */
export function junitOf({ name, isInterrupted }: SearchPart, report: ProcessReport, repetition: Repetition): string {
  const textOf = (failure: ProcessFailure | undefined): string | undefined =>
    failure && failureLines(failure, report, repetition).join('\n')
  const caseOf = (result: PointResult): TestCase => {
    const { point, outcome } = result
    if (result.onlyInSharedRun) return { name: pointText(point), output: `${ONLY_SHARED}.` }
    const details = textOf([...report.failures, ...report.unconfirmed].find((one) => groupOf(one) === groupOf(result)))
    if (outcome === 'failed') return { name: pointText(point), failure: details }
    return { name: pointText(point), skipped: outcome === 'passed' ? undefined : outcome, output: details }
  }
  const failure = textOf(report.failures.find(({ point }) => !point))
  const output = textOf(report.unconfirmed.find(({ point }) => !point))
  const skipped = isUndecided(report) ? 'The search ended during these runs.' : undefined
  const gaps = isInterrupted
    ? [{ name: 'the search', error: 'The search was interrupted, so its results are incomplete.' }]
    : report.inconclusive.map((text) => ({ name: text, skipped: `Inconclusive: ${text}` }))
  const cases = [{ name: 'without any fault', failure, skipped, output }, ...report.points.map(caseOf), ...gaps]
  return junitXml([{ name, cases, output: report.notes.join('\n') }])
}
