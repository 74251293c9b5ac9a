/** The text that `--watch` prints after a save: new findings in full, fixed ones in a line each, and the verdict. */

import { relative } from 'node:path'
import { placeText } from '../../../engine/check/model/findings/finding.ts'
import { bySeverity, findingKey } from '../../../engine/check/model/findings/finding-level.ts'
import type { Report } from '../../../engine/check/model/results/report.ts'
import { outcomeAt } from '../../../engine/check/report/results/exit-code.ts'
import { explained, indented, type Paragraph } from '../../../engine/check/report/text/findings.ts'
import { planBlocks } from '../../../engine/check/report/text/plan.ts'
import { joined } from '../../../engine/check/report/text/report.ts'
import { withAdviceApart } from '../../../engine/check/report/wording/advice.ts'
import { acceptedText, problemText } from '../../../engine/check/report/wording/coverage-wording.ts'
import { baseText } from '../../../engine/check/report/wording/plan-wording.ts'
import { quotedFindingsOf } from '../../../engine/check/report/wording/source-lines.ts'
import { verdictText } from '../../../engine/check/report/wording/wording.ts'
import { groupBy } from '../../../engine/std/group-by.ts'
import { printable } from '../../process/printable.ts'
import { styleOf, type TextOptions } from '../report/text.ts'
import type { Difference, Occurrence } from './difference.ts'

export type RunTextOptions = TextOptions & { readonly exit: number }

export const WAITING = 'Watching for changes. Press Ctrl-C to stop.'

const MAX_NAMED_PATHS = 3

/** `[14:02:11] Changed: app/web.yaml` */
export function changeHeading(paths: readonly string[]): string {
  const names = paths.slice(0, MAX_NAMED_PATHS).map((path) => relative('.', path) || '.')
  const others = paths.length > names.length ? ` and ${paths.length - names.length} more` : ''
  const time = new Date().toTimeString().slice(0, 8)
  return joined([[printable(`[${time}] Changed: ${names.join(', ')}${others}`)]])
}

/** The occurrences of one finding. */
type Group = readonly Occurrence[]

const groupsOf = (findings: readonly Occurrence[]): readonly Group[] => [
  ...groupBy(bySeverity(findings), findingKey).values(),
]

const environmentsText = (group: Group): string => group.flatMap(({ environment }) => environment ?? []).join(', ')

/** The finding was masked by its own run. A value in it may have become a secret since. */
function fixedText(group: Group, { secrets }: Report): string {
  const { place, object, message, rule } = group[0]!
  const [statement] = (secrets?.mask(message) ?? message).split('\n')
  const environments = environmentsText(group)
  const parts = [placeText(place), object, statement].filter(Boolean)
  return printable(`${parts.join(': ')} [${rule}]${environments && ` in ${environments}`}`)
}

function countsText({ added, fixed, unchecked }: Difference): string {
  const counts = `${groupsOf(added).length} new, ${groupsOf(fixed).length} fixed`
  if (unchecked.length > 0) return `${counts}, ${groupsOf(unchecked).length} not checked until the sources can be read.`
  return added.length + fixed.length > 0 ? `${counts}.` : 'No change in the findings.'
}

export function differenceText(difference: Difference, report: Report, options: RunTextOptions): string {
  const style = styleOf(options, quotedFindingsOf(report))
  const addedBlock = (group: Group): Paragraph => {
    const environments = printable(environmentsText(group))
    return [...explained(group[0]!, style), ...indented(environments ? [`In ${environments}.`] : [])]
  }
  return joined([
    ...groupsOf(difference.added).map(addedBlock),
    groupsOf(difference.fixed).map((group) => `${style.paint('passed', 'Fixed:')} ${fixedText(group, report)}`),
    [countsText(difference)],
  ])
}

/** Empty without `--base`. */
export const planText = (report: Report, options: RunTextOptions): string =>
  joined(planBlocks(report, styleOf(options, quotedFindingsOf(report))))

/** The state of all findings, in the words of the full report. */
export function statusText(report: Report, options: RunTextOptions): string {
  const { exit } = options
  const { paint } = styleOf(options)
  const outcome = outcomeAt(report, exit)
  const verdict = verdictText(withAdviceApart(report, exit, options), exit)
  const lines = [
    printable(baseText(report)),
    acceptedText(report),
    outcome === 'failed' ? '' : problemText(report),
    paint(outcome === 'failed' ? 'error' : outcome, `${verdict}.`),
  ]
  return joined([lines.filter(Boolean)])
}
