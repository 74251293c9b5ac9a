/** The text of a report of `explore`, and the timeline of a failure. */
import type { Millis } from '../../std/time.ts'
import type { Line } from './recorder.ts'
import type { ControllerFault, ExploreFailure, ExploreReport } from './types.ts'

const MAX_PROBLEMS = 8

/** The number of lines that are kept at each end of a long stretch of writes. */
const CONTEXT = 8

const isLandmark = ({ actor }: Line): boolean => actor === 'user' || actor === 'FAULT'

/** Joins repeated lines, such as retries. */
function withoutRepeats(lines: readonly Line[]): readonly Line[] {
  const groups: { readonly line: Line; times: number }[] = []
  for (const line of lines) {
    const last = groups.at(-1)
    if (last?.line.actor === line.actor && last.line.text === line.text) last.times++
    else groups.push({ line, times: 1 })
  }
  return groups.map(({ line, times }) => (times > 1 ? { ...line, text: `${line.text} (${times} times)` } : line))
}

export function timelineOf(recorded: readonly Line[], start: Millis): readonly string[] {
  const lines = withoutRepeats(recorded)
  const width = lines.reduce((widest, { actor }) => Math.max(widest, actor.length), 0)
  const isKept = (index: number): boolean =>
    index >= lines.length - CONTEXT || lines.slice(Math.max(0, index - CONTEXT), index + CONTEXT + 1).some(isLandmark)
  return lines.flatMap(({ at, actor, text }, index) => {
    if (isKept(index)) return [`${((at - start) / 1000).toFixed(3).padStart(8)}s  ${actor.padEnd(width)}  ${text}`]
    return isKept(index - 1) ? ['        …'] : []
  })
}

const FAULT_NAMES: Readonly<Record<ControllerFault['type'], string>> = {
  crash: 'a crash after a write',
  staleCache: 'a stale cache',
  downtime: 'downtime',
  missedEvents: 'missed events',
  restartOnOldCache: 'a restart on an old cache',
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

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

export function reportText(report: Omit<ExploreReport, 'text'>): string {
  const { runs, comparisons, faults, invariants, failures, isExhaustive } = report
  const row = (name: string, ...cells: readonly (string | number)[]): string =>
    `  ${name.padEnd(18)}${cells.map((cell) => String(cell).padStart(8)).join('')}`
  const table = faults.map(({ type, points, fired, failed }) => row(type, points, fired, failed))
  const judged = invariants.map(({ description, exercised }) =>
    exercised > 0
      ? `  "${description}" was exercised in ${counted(exercised, 'run')}.`
      : `  "${description}" was never exercised, so it proves nothing.`,
  )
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
