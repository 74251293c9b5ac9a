/** Workflow commands that make GitHub Actions show findings next to the code. */

import { heldTrafficLines } from '../../../engine/check/findings/checks/traffic-results.ts'
import type { Finding, Place } from '../../../engine/check/model/findings/finding.ts'
import { type Level, levelOf } from '../../../engine/check/model/findings/finding-level.ts'
import type { CheckResult } from '../../../engine/check/model/results/check-result.ts'
import type { Report } from '../../../engine/check/model/results/report.ts'
import { outcomeOf } from '../../../engine/check/report/results/exit-code.ts'
import type { ReportedFinding } from '../../../engine/check/report/results/findings.ts'
import { lineKey, rankedFindings } from '../../../engine/check/report/wording/causes.ts'
import { leftOutLines, problemText, versionText } from '../../../engine/check/report/wording/coverage-wording.ts'
import { assumptionText, messageOf, shortList } from '../../../engine/check/report/wording/wording.ts'
import { ruleIdOf } from '../../../engine/check/rules/output-names.ts'
import { groupBy } from '../../../engine/std/group-by.ts'
import { printable, withoutWorkflowCommand } from '../../process/printable.ts'
import { hosted, hostedPlace, portablePath } from './paths.ts'

const COMMANDS = { error: 'error', inconclusive: 'warning', warning: 'warning', note: 'notice' } as const

const escapeData = (text: string): string => withoutWorkflowCommand(text).replace(/[%\r\n]/g, encodeURIComponent)

const escapeProperty = (text: string): string => escapeData(printable(text)).replace(/[:,]/g, encodeURIComponent)

const annotationProperties = ({ file, line, column }: Place, title: string): string =>
  `file=${escapeProperty(portablePath(file))},line=${line},col=${column},title=${escapeProperty(title)}`

export const annotationAt = (place: Place, level: Level, rule: string, text: string): string =>
  `::${COMMANDS[level]} ${annotationProperties(place, `kubefold ${rule}`)}::${escapeData(text)}`

const annotation = (finding: Finding): string =>
  annotationAt(finding.place, levelOf(finding), ruleIdOf(finding), messageOf(finding))

/** The same line, reached from several releases or environments, gets one annotation. */
function lineAnnotation(same: readonly ReportedFinding[]): string {
  const first = same[0]!
  const environments = [...new Set(same.flatMap((one) => one.environments ?? []))]
  const others = same.slice(1).map(({ object, message }) => {
    const isRepeated = message === first.message
    return isRepeated ? (object ?? message) : `${object ?? ''}: ${message}`
  })
  const reach = [
    ...(others.length > 0 ? [`Also: ${shortList(others, 400)}`] : []),
    ...(environments.length > 0 ? [`Environments: ${environments.join(', ')}`] : []),
  ]
  return annotation(hosted({ ...first, because: [...(first.because ?? []), ...reach] }))
}

const summaryAnnotation = (command: string, text: string): string =>
  `::${command} title=kubefold coverage::${escapeData(printable(text))}`

/** The figures of a Check with traffic depend on its assumptions, so they are shown beside it. */
function trafficAnnotations(check: CheckResult): readonly string[] {
  if (!check.traffic) return []
  const lines = [...heldTrafficLines(check), ...check.assumptions.map(assumptionText)].map(printable)
  const properties = annotationProperties(hostedPlace(check.place), `kubefold Check ${check.name}`)
  return lines.length > 0 ? [`::notice ${properties}::${escapeData(lines.join('\n'))}`] : []
}

/** Errors come first, because GitHub shows only the first annotations of a step. What was left out is counted. */
export function annotations(report: Report): readonly string[] {
  const findings = rankedFindings(report)
  const problem = outcomeOf(report) === 'inconclusive' ? problemText(report) : ''
  const gaps = [versionText(report), ...leftOutLines(report)].filter(Boolean).join(' ')
  return [
    ...[...groupBy(findings, lineKey).values()].map(lineAnnotation),
    ...(problem ? [summaryAnnotation('warning', problem)] : []),
    ...(gaps ? [summaryAnnotation('notice', gaps)] : []),
    ...report.checks.flatMap(trafficAnnotations),
  ]
}
