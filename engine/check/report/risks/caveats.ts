/** What a reader has to know besides the risks, so that their absence does not claim too much. */
import { counted } from '../../../std/plural.ts'
import { headline } from '../../model/findings/finding.ts'
import type { RiskReport } from '../../model/risks/risk-report.ts'
import { onOneLine } from '../results/phrases.ts'
import { lineText } from './wording.ts'

const STAND_INS = 'Your programs did not run: each container was a stand-in that behaves as the model says.'

const sentence = (text: string): string => onOneLine(text).replace(/[^.?]$/, '$&.')

/** At most `limit` lines, and one for the number of the others. */
function firstLines(lines: readonly string[], limit: number, noun: string): readonly string[] {
  if (lines.length <= limit + 1) return lines
  return [...lines.slice(0, limit), `The HTML and JSON reports have ${counted(lines.length - limit, `more ${noun}`)}.`]
}

/** They come before the risks, because a workload that does not start is left out of the experiments. */
export function notReadyLines({ findings }: RiskReport, limit = Infinity): readonly string[] {
  const lines = findings.map((one) => `Could not start: ${lineText(one.place)}: ${sentence(headline(one))}`)
  return firstLines(lines, limit, 'such finding')
}

const leftOutLines = ({ assumptions }: RiskReport): readonly string[] =>
  assumptions
    .filter(({ type }) => type === 'left-out')
    .map(({ subject }) => `Not tested: ${onOneLine(subject)}, because the simulation lacks it.`)

/** What this search has left out. `limit` applies to the fields that the simulation lacks, and to the notes of the model. */
export function coverageGapLines(report: RiskReport, limit: number): readonly string[] {
  const { untriedExperiments: untried, model } = report
  return [
    untried > 0 ? `Not tried: ${counted(untried, 'experiment')}, because the time ran out.` : '',
    ...firstLines(leftOutLines(report), limit, 'such field'),
    ...firstLines(model.notes.map(sentence), limit, 'note'),
  ].filter(Boolean)
}

export const caveatLines = (report: RiskReport, limit = Infinity): readonly string[] => [
  ...coverageGapLines(report, limit),
  ...(report.model.workloads.length > 0 ? [STAND_INS] : []),
]
