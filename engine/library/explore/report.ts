/** The text of a report of `explore`, and the timeline of a failure. */

import { type Folding, foldEntries, formatTimeline, type TimelineEntry } from '../../search/timeline.ts'
import { counted } from '../../std/plural.ts'
import type { Millis } from '../../std/time.ts'
import type { ControllerFault, ExploreFailure, ExploreReport } from './types.ts'

const MAX_PROBLEMS = 8

/** The number of lines that are kept at each end of a long stretch of writes. */
const CONTEXT = 8

const isLandmark = ({ actor }: TimelineEntry): boolean => actor === 'user' || actor === 'FAULT'

/** Repeated lines, such as retries. */
const REPEATS: Folding<TimelineEntry> = {
  isAlike: (first, { actor, text }) => first.actor === actor && first.text === text,
  isConsecutive: true,
  label: (count) => `${count} times`,
}

export function timelineOf(recorded: readonly TimelineEntry[], start: Millis): readonly string[] {
  const entries = foldEntries(recorded, REPEATS)
  const isKept = (index: number): boolean =>
    index >= entries.length - CONTEXT ||
    entries.slice(Math.max(0, index - CONTEXT), index + CONTEXT + 1).some(isLandmark)
  const lines = formatTimeline(entries, (at) => `${((at - start) / 1000).toFixed(3).padStart(8)}s`, 'right')
  return lines.flatMap((line, index) => (isKept(index) ? line : isKept(index - 1) ? '        …' : []))
}

const FAULT_NAMES: Readonly<Record<ControllerFault['type'], string>> = {
  crash: 'a crash after a write',
  staleCache: 'a stale cache',
  downtime: 'downtime',
  missedEvents: 'missed events',
  restartOnOldCache: 'a restart on an old cache',
  conflict: 'a conflict',
  serverError: 'a server error',
  lostResponse: 'a lost response',
}

const indented = (lines: readonly string[]): readonly string[] =>
  lines.flatMap((line) => line.split('\n')).map((line) => `  ${line}`)

function failureText({ problems, plan, timeline }: ExploreFailure, index: number): string {
  const faults = [
    ...plan.faults.map(({ type }) => FAULT_NAMES[type]),
    ...(plan.clusterFaults ?? []).map(({ fault }) => fault),
  ].join(' and ')
  const more = problems.length > MAX_PROBLEMS ? [`and ${problems.length - MAX_PROBLEMS} more`] : []
  return [
    `Failure ${index + 1}, ${faults ? `with ${faults}` : 'without any fault'}:`,
    ...indented([...problems.slice(0, MAX_PROBLEMS), ...more]),
    '',
    ...indented(timeline),
    '',
    `  Plan to replay: ${JSON.stringify(plan)}`,
  ].join('\n')
}

export function reportText(report: Omit<ExploreReport, 'text'>): string {
  const { runs, comparisons, faults, invariants, failures, isExhaustive } = report
  const row = (name: string, ...cells: readonly (string | number)[]): string =>
    `  ${name.padEnd(18)}${cells.map((cell) => String(cell).padStart(8)).join('')}`
  const table = faults.map(({ type, points, fired, failed }) => row(type, points, fired, failed))
  const judged = invariants.map(({ description, exercised, reason }) => {
    if (exercised > 0) return `  "${description}" was exercised in ${counted(exercised, 'run')}.`
    if (reason) return `  "${description}" proves nothing, because ${reason.replace(/\.$/, '')}.`
    return `  "${description}" was never exercised, so it proves nothing.`
  })
  const verdict = failures.length > 0 ? counted(failures.length, 'distinct failure') : 'No failure'
  return [
    ...failures.map(failureText),
    [
      `${verdict} in ${counted(runs, 'run')}, with ${counted(comparisons, 'comparison')} against the fault-free run.`,
      ...(table.length > 0 ? [row('FAULT', 'POINTS', 'FIRED', 'FAILED'), ...table] : []),
      ...judged,
      ...(isExhaustive ? [] : ['Some fault points were not tried. Raise "maxRuns", or shorten the scenario.']),
    ].join('\n'),
  ].join('\n\n')
}
