/** A whole run of `kubefold risks` in Markdown: the verdict, and then the report of each application. */
import { changesNothing, type RiskRun } from '../../../engine/check/model/risks/risk-run.ts'
import type { Statement } from '../../../engine/check/report/risks/run-wording.ts'
import { counted } from '../../../engine/std/plural.ts'
import { inline } from '../../check/report/markdown-syntax.ts'
import { risksMarkdown } from './markdown.ts'

/** A comment on GitHub has at most 65,536 characters. */
const MAX_BYTES = 60_000

const statementBlock = ({ text, items = [] }: Statement): string =>
  `${[inline(text), ...items.map((item) => `- ${inline(item)}`)].join('\n')}\n`

export function runMarkdown(run: RiskRun, statements: readonly Statement[]): string {
  const blocks = statements.map(statementBlock)
  const reports = changesNothing(run) ? [] : run.reports
  const riskyFirst = reports.toSorted((one, other) => Math.sign(other.shownRisks) - Math.sign(one.shownRisks))
  for (const [index, report] of riskyFirst.entries()) {
    const room = MAX_BYTES - Buffer.byteLength(blocks.join('\n'))
    const text = risksMarkdown(report, index === 0 ? room : Infinity)
    if (index > 0 && Buffer.byteLength(text) > room)
      return [
        ...blocks,
        `The HTML and JSON reports have ${counted(reports.length - index, 'more application')}.\n`,
      ].join('\n')
    blocks.push(text)
  }
  return blocks.join('\n')
}
