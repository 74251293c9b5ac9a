/** The report of risks for a terminal: that of the command, and that of the course. */

import { unique } from '../../../std/lists.ts'
import { counted } from '../../../std/plural.ts'
import { printable, printableLines, withoutWorkflowCommand } from '../../../std/printable.ts'
import { wrapText } from '../../../std/wrap-text.ts'
import { MAX_QUESTIONS, type Risk, type RiskCondition, type RiskReport } from '../../model/risk-report.ts'
import { applicationText } from './application-wording.ts'
import { caveatLines, notReadyLines } from './caveats.ts'
import { otherRisksText, sharedEntrySentence, shownEntriesOf } from './entries.ts'
import { modelLines } from './model-wording.ts'
import { patchTitle } from './patch-wording.ts'
import { briefTableOf, SURVIVED_MEANING, tableSummary, untestedText } from './table-wording.ts'
import {
  adviceOf,
  answersOf,
  briefAdviceOf,
  effortText,
  headlineOf,
  lineText,
  MODEL_ANSWER_LABEL,
  otherInstancesText,
  questionText,
  riskSentence,
  ruleText,
  shownRisksOf,
  worstText,
} from './wording.ts'

type Style = 'bold' | 'dim' | 'warning'

export interface RiskTextOptions {
  /** Describes each risk that is shown in full, and adds the patches and the table. */
  readonly verbose?: boolean | undefined
  /** The rows of `SCREEN_COLUMNS` that it should fit. Each entry of measured harm or lost data appears even if it does not. */
  readonly rows?: number | undefined
  /** The number of columns at which sentences wrap. By default, they do not. */
  readonly width?: number | undefined
  readonly paint?: ((style: Style, text: string) => string) | undefined
}

interface Line {
  readonly text: string
  /** What precedes the text, which wraps to the end of it. */
  readonly label?: string
  readonly style?: Style
  /** YAML and commands do not wrap, so that they can be copied. */
  readonly isCode?: true
}

const SCREEN_COLUMNS = 100
const MAX_NOTES = 2
const OTHERS_WIDTH = 60

const answerLines = (indent: string, text: string, yaml: string): readonly Line[] => [
  { label: indent, text },
  ...printableLines(yaml.trimEnd()).map(
    (row): Line => ({ label: `${indent}  `, text: row, style: 'dim', isCode: true }),
  ),
]

const conditionLines = (condition: RiskCondition, indent: string): readonly Line[] => [
  { label: indent, text: questionText(condition) },
  ...answersOf(condition).flatMap(({ label, yaml }) => answerLines(indent, label, yaml)),
]

function placeLine(risk: Risk, label: string, namesOthers: boolean): Line {
  const others = namesOthers && otherInstancesText(risk, OTHERS_WIDTH)
  const text = [lineText(risk.instances[0]!.place), ruleText(risk), others].filter(Boolean).join('  ')
  return { label, text, style: 'dim' }
}

/** @param detailed The risks for which there is room. Without it, the first of an entry keeps its sentence, place and fix, and the others are only named. */
function entryLines(
  entry: readonly Risk[],
  index: number,
  detailed: readonly Risk[],
  verbose: boolean,
): readonly Line[] {
  const isShared = entry.length > 1
  const number = `${index + 1}. `
  const marker = isShared ? `${' '.repeat(number.length)}- ` : number
  const label = ' '.repeat(marker.length)
  const riskLines = (risk: Risk): readonly Line[] => {
    const sentence: Line = { label: marker, text: riskSentence(risk), ...(!isShared && { style: 'bold' }) }
    const place = placeLine(risk, label, verbose || !isShared)
    const advice = verbose ? adviceOf(risk) : briefAdviceOf(risk)
    const fix: Line = { label, text: advice ? `${advice.label} ${advice.text}` : '' }
    if (!detailed.includes(risk)) return risk === entry[0] ? [sentence, place, fix] : []
    return [
      sentence,
      { label, text: worstText(risk.instances[0]!) },
      place,
      fix,
      ...(risk.condition ? conditionLines(risk.condition, label) : []),
    ]
  }
  return [
    { label: number, text: isShared ? sharedEntrySentence(entry) : '', style: 'bold' },
    ...entry.flatMap(riskLines),
  ]
}

/** The questions of the risks come first. A question of the model that has no room is only stated. */
function modelQuestionLines(report: RiskReport): readonly Line[] {
  const room = MAX_QUESTIONS - shownRisksOf(report).filter(({ condition }) => condition?.question).length
  return (report.model.questions ?? []).flatMap(({ text, answer }, index): readonly Line[] =>
    index < room
      ? [{ text }, ...answerLines('', MODEL_ANSWER_LABEL, answer)]
      : [{ text: 'The HTML and JSON reports have a question about the model.' }],
  )
}

const patchLines = ({ patches }: RiskReport): readonly Line[] =>
  patches.flatMap((patch): readonly Line[] => [
    { text: patchTitle(patch) },
    ...patch.compact.map((text): Line => ({ label: '  ', text, style: 'dim', isCode: true })),
  ])

function tableLines(report: RiskReport): readonly Line[] {
  const summary = tableSummary(briefTableOf(report))
  if (summary.length === 0) return []
  const width = Math.max(...summary.map(({ heading }) => heading.length))
  return [
    ...summary.map(({ heading, text }) => ({ label: heading.padEnd(width + 2), text })),
    { text: SURVIVED_MEANING, style: 'dim' },
  ]
}

function printed({ text, label = '', style, isCode }: Line, { width, paint }: RiskTextOptions): string {
  const safe = printable(text)
  const rows = width && !isCode ? wrapText(safe, width, label).trimEnd().split('\n') : [label + safe]
  return rows
    .map(withoutWorkflowCommand)
    .map((row) => `${style && paint ? paint(style, row) : row}\n`)
    .join('')
}

/** Lost data cannot be brought back, so even its possibility appears on a full screen. */
const isEssential = ({ condition, instances }: Risk): boolean => !condition || instances[0]!.harm.type === 'data-loss'

function omittedText(whole: RiskReport, listed: RiskReport): string {
  const omitted = shownEntriesOf(whole).length - shownEntriesOf(listed).length
  return omitted > 0 ? `Not shown: ${counted(omitted, 'main risk')} with a condition that only you can confirm.` : ''
}

function textWith(whole: RiskReport, detailed: readonly Risk[], options: RiskTextOptions): string {
  const { verbose = false } = options
  const maxNotes = verbose ? Infinity : MAX_NOTES
  const shownRisks = shownRisksOf(whole).findLastIndex((risk) => isEssential(risk) || detailed.includes(risk)) + 1
  const report = { ...whole, shownRisks }
  const styled = (style: Style, texts: readonly string[]): readonly Line[] => texts.map((text) => ({ text, style }))
  const paragraphs: readonly (readonly Line[])[] = [
    [applicationText(report), ...modelLines(report.model), `${effortText(report, verbose)} ${headlineOf(whole)}`].map(
      (text) => ({ text }),
    ),
    styled('warning', notReadyLines(report, maxNotes)),
    ...shownEntriesOf(report).map((entry, index) => entryLines(entry, index, detailed, verbose)),
    modelQuestionLines(report),
    ...(verbose ? [styled('dim', [otherRisksText(report)]), patchLines(report), tableLines(report)] : []),
    styled('dim', [
      omittedText(whole, report),
      verbose ? '' : untestedText(report.table),
      ...caveatLines(report, maxNotes),
    ]),
  ]
  return paragraphs
    .map((lines) => lines.flatMap((line) => (line.text ? printed(line, options) : [])).join(''))
    .filter(Boolean)
    .join('\n')
}

/** The order in which risks get room: the first of each essential entry, and then the others by rank. */
function byClaimToRoom(report: RiskReport): readonly Risk[] {
  const leaders = shownEntriesOf(report).map(([first]) => first!)
  return unique([...leaders.filter(isEssential), ...shownRisksOf(report)])
}

export function risksText(report: RiskReport, options: RiskTextOptions = {}): string {
  const { verbose, rows = Infinity } = options
  const detailed = [...byClaimToRoom(report)]
  // The width of the real terminal must not decide what a report says.
  const fits = (): boolean => textWith(report, detailed, { width: SCREEN_COLUMNS }).trimEnd().split('\n').length <= rows
  while (!verbose && detailed.length > 1 && !fits()) detailed.pop()
  return textWith(report, detailed, options)
}
