/** Words the results: what differed, what was not run and why, and the totals for docs/accuracy.md. */

import { isLesson, type Procedure } from '../../lessons/site/build/real-cluster/procedures.ts'
import { hasRun, outcomesOf, type Results } from '../../lessons/site/build/real-cluster/results.ts'
import { isObserver, programsIn } from '../../lessons/site/session/chinese/own-commands.ts'
import { commandOf } from '../../lessons/transcript.ts'
import type { Recording } from './replay.ts'

const commandsIn = ({ steps }: Procedure): readonly string[] => steps.flatMap((step) => commandOf(step) ?? [])

const labelled = (label: string, text: string): string => text.trimEnd().replace(/^/gm, `      ${label} | `)

/** Every command that did not agree, with both outputs if there is a recording. */
export function detailsOf(procedure: Procedure, results: Results, recording?: Recording): readonly string[] {
  const commands = commandsIn(procedure)
  const lines = outcomesOf(procedure, results).flatMap((outcome, at) => {
    if (outcome === 'agreed') return []
    const title = `  ${outcome}: ${commands[at]!.split('\n')[0]}`
    const recorded = recording?.commands[at]
    if (!recorded || 'reason' in recorded) return [title]
    const { ours, real } = recorded
    return [title, labelled(`ours ${ours.code}`, ours.output), labelled(`real ${real.code}`, real.output)]
  })
  const pods = recording?.finalPods
  if (results[procedure.name]?.samePods === false)
    lines.push('  other Pods at the end', ...(pods ? [labelled('ours', pods.ours), labelled('real', pods.real)] : []))
  return lines.length === 0 ? [] : [procedure.name, ...lines]
}

/** Commands such as `answer`, which only speak to kubefold, do not count. */
export function verdictOnSolution(procedure: Procedure, results: Results): string {
  const commands = commandsIn(procedure)
  const outcomes = outcomesOf(procedure, results).filter((_, at) => !programsIn(commands[at]!).some(isObserver))
  const samePods = results[procedure.name]?.samePods
  if (outcomes.length === 0) return 'not run: only in kubefold'
  if (outcomes.includes('other exit code')) return 'other exit code'
  const other = outcomes.find((outcome) => !hasRun(outcome)) ?? outcomes.find((outcome) => outcome !== 'agreed')
  if (other) return other
  if (samePods === undefined) return 'not run: its last Pods did not start'
  return samePods ? 'agreed' : 'other Pods at the end'
}

/** A Markdown table. */
export function totalsOf(procedures: readonly Procedure[], results: Results): string {
  const columns = [
    procedures.filter(isLesson).flatMap((lesson) => outcomesOf(lesson, results)),
    procedures.filter((one) => !isLesson(one)).map((solution) => verdictOnSolution(solution, results)),
  ].map((column) => column.map((outcome) => outcome.replace(/ \(.*/, '')))
  const row = (title: string, counts: (outcome: string) => boolean): string => {
    const cells = columns.map((column) => {
      const { length } = column.filter(counts)
      return `${length} (${Math.round((100 * length) / (column.length || 1))} %)`
    })
    return `| ${title} | ${cells.join(' | ')} |`
  }
  const outcomes = [...new Set(columns.flat())].sort()
  const rowOf = (outcome: string, prefix = ''): string => row(prefix + outcome, (other) => other === outcome)
  return [
    '| Result | Commands of lessons | Solutions of exercises |',
    '|---|--:|--:|',
    row('all', () => true),
    row('ran', hasRun),
    ...outcomes.filter(hasRun).map((outcome) => rowOf(outcome, 'ran: ')),
    ...outcomes.filter((outcome) => !hasRun(outcome)).map((outcome) => rowOf(outcome)),
  ].join('\n')
}
