/** The report of risks as GitHub Flavored Markdown, for a job summary, a comment or a design document. */

import { OPERATION_NAMES } from '../../../engine/check/model/risks/risk-operations.ts'
import type { Risk, RiskCondition, RiskReport } from '../../../engine/check/model/risks/risk-report.ts'
import { applicationText } from '../../../engine/check/report/risks/application-wording.ts'
import { caveatLines, notReadyLines } from '../../../engine/check/report/risks/caveats.ts'
import { sharedEntrySentence, shownEntriesOf } from '../../../engine/check/report/risks/entries.ts'
import { modelLines } from '../../../engine/check/report/risks/model-wording.ts'
import { morePatchesText, patchSentence } from '../../../engine/check/report/risks/patch-wording.ts'
import {
  briefTableOf,
  cellText,
  MEASURED_HEADINGS,
  measuredRows,
  NOTES_LABEL,
  SURVIVED_MEANING,
  TABLE_HEADINGS,
  tableNotes,
} from '../../../engine/check/report/risks/table-wording.ts'
import {
  adviceOf,
  answersOf,
  distinctTrigger,
  effortText,
  headlineOf,
  lineText,
  MODEL_ANSWER_LABEL,
  otherInstancesText,
  outcomeText,
  questionText,
  riskSentence,
  ruleText,
  worstText,
} from '../../../engine/check/report/risks/wording.ts'
import { counted } from '../../../engine/std/plural.ts'
import { details, fenced, inline, section, table } from '../../check/report/markdown-syntax.ts'
import { printableLines } from '../../process/printable.ts'

// These keep the report within the size of a comment.
const MAX_ROWS = 100
const MAX_NOTES = 10
const MAX_PATCHES = 10
const OTHERS_WIDTH = 300

const bullets = (lines: readonly string[]): readonly string[] => lines.map((line) => `- ${inline(line)}`)

const yamlBlock = (yaml: string): string => fenced('yaml', printableLines(yaml.trimEnd())).join('\n')

const conditionBlocks = (condition: RiskCondition): readonly string[] => [
  inline(questionText(condition)),
  ...answersOf(condition).flatMap(({ label, yaml }) => [inline(label), yamlBlock(yaml)]),
]

function listItem(marker: string, blocks: readonly string[]): string {
  const text = blocks.filter(Boolean).join('\n\n')
  return marker + text.replace(/\n(?!\n)/g, `\n${' '.repeat(marker.length)}`)
}

function detailBlocks(risk: Risk): readonly string[] {
  const first = risk.instances[0]!
  const advice = adviceOf(risk)
  return [
    inline(worstText(first)),
    inline([`At ${lineText(first.place)} ${ruleText(risk)}.`, otherInstancesText(risk, OTHERS_WIDTH)].join(' ').trim()),
    advice ? inline(`${advice.label} ${advice.text}`) : '',
    ...(risk.condition ? conditionBlocks(risk.condition) : []),
  ]
}

function entryItem(entry: readonly Risk[], index: number): string {
  const marker = `${index + 1}. `
  if (entry.length === 1)
    return listItem(marker, [`**${inline(riskSentence(entry[0]!))}**`, ...detailBlocks(entry[0]!)])
  const members = entry.map((risk) => listItem('- ', [inline(riskSentence(risk)), ...detailBlocks(risk)]))
  return listItem(marker, [`**${inline(sharedEntrySentence(entry))}**`, ...members])
}

function foldedTable(noun: string, header: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return ''
  const cut = rows.length > MAX_ROWS ? `, of which these are the first ${MAX_ROWS}` : ''
  return details(counted(rows.length, noun) + cut, table(header, rows.slice(0, MAX_ROWS)))
}

const patchBlocks = ({ patches }: RiskReport): readonly string[] => [
  ...patches
    .slice(0, MAX_PATCHES)
    .flatMap((patch) => [
      inline(patchSentence(patch)),
      ...patch.patches.map(({ lines }) =>
        details('The YAML that was tried', fenced('diff', lines.flatMap(printableLines))),
      ),
    ]),
  morePatchesText(patches, MAX_PATCHES),
]

function resultBlocks(report: RiskReport): readonly string[] {
  const all = briefTableOf(report)
  if (all.length === 0) return []
  const shown = all.slice(0, MAX_ROWS)
  const notes = tableNotes(shown)
  const rows = shown.map(({ name, cells }) => [name, ...OPERATION_NAMES.map((one) => cellText(cells[one], notes))])
  return [
    ...section('Results', [inline(SURVIVED_MEANING)], table(TABLE_HEADINGS, rows)),
    all.length > MAX_ROWS ? `The HTML and JSON reports have ${counted(all.length - MAX_ROWS, 'more workload')}.` : '',
    notes.length > 0 ? NOTES_LABEL : '',
    notes.map((note, index) => `${index + 1}. ${inline(note)}`).join('\n'),
    foldedTable('measured result', MEASURED_HEADINGS, measuredRows(all)),
  ]
}

const OMISSION = 'A long part is left out here. The HTML and JSON reports have it.'

/** Replaces the longest blocks until the text fits. */
function joinedWithin(blocks: readonly string[], maxBytes: number): string {
  const text = `${blocks.join('\n\n')}\n`
  const lengths = blocks.map(({ length }) => length)
  const longest = Math.max(...lengths)
  if (Buffer.byteLength(text) <= maxBytes || longest <= OMISSION.length) return text
  return joinedWithin(blocks.with(lengths.indexOf(longest), OMISSION), maxBytes)
}

export function risksMarkdown(report: RiskReport, maxBytes = Infinity): string {
  const others = report.risks
    .slice(report.shownRisks)
    .map((risk) => [riskSentence(risk), lineText(risk.instances[0]!.place)])
  const experiments = report.experiments.map((one) => [
    distinctTrigger(report, one),
    one.condition?.clause ?? '',
    outcomeText(one),
  ])
  const blocks = [
    `### ${inline(`kubefold risks ${report.path}`)}`,
    inline(`${effortText(report)} ${headlineOf(report)}`),
    inline(applicationText(report)),
    bullets([...modelLines(report.model), ...notReadyLines(report, MAX_NOTES)]).join('\n'),
    ...shownEntriesOf(report).map(entryItem),
    foldedTable('more risk', ['Risk', 'Place'], others),
    ...patchBlocks(report),
    ...(report.model.questions ?? []).flatMap(({ text, answer }) => [
      inline(`${text} ${MODEL_ANSWER_LABEL}`),
      yamlBlock(answer),
    ]),
    ...resultBlocks(report),
    ...section('Limits of this result', bullets(caveatLines(report, MAX_NOTES))),
    foldedTable('experiment', ['When', 'If', 'Outcome'], experiments),
  ]
  return joinedWithin(blocks.filter(Boolean), maxBytes)
}
