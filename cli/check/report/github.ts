/** Workflow commands that make GitHub Actions show findings next to the code. */
import type { Finding } from '../../../engine/check/manifests/finding.ts'
import type { Report } from '../../../engine/check/report.ts'
import { allFindings, bySeverity, levelOf } from '../../../engine/check/results/findings.ts'
import { portablePath } from './paths.ts'
import { printable, withoutWorkflowCommand } from './printable.ts'
import { ruleIdOf } from './rules.ts'
import { messageOf } from './wording.ts'

const COMMANDS = { error: 'error', inconclusive: 'warning', warning: 'warning', note: 'notice' } as const

const escapeData = (text: string): string => withoutWorkflowCommand(text).replace(/[%\r\n]/g, encodeURIComponent)

const escapeProperty = (text: string): string => escapeData(printable(text)).replace(/[:,]/g, encodeURIComponent)

function annotation(finding: Finding): string {
  const { file, line, column } = finding.place
  const title = escapeProperty(`kubefold ${ruleIdOf(finding)}`)
  const properties = `file=${escapeProperty(portablePath(file))},line=${line},col=${column},title=${title}`
  return `::${COMMANDS[levelOf(finding)]} ${properties}::${escapeData(messageOf(finding))}`
}

/** One line for each finding. Errors come first, because GitHub shows only the first annotations of a step. */
export const annotations = (report: Report): readonly string[] => bySeverity(allFindings(report)).map(annotation)
