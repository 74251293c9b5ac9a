/** The report of risks for a terminal: that of the command, and that of the course. */

import { counted } from '../../../std/plural.ts'
import { printable, printableLines, withoutWorkflowCommand } from '../../../std/printable.ts'
import { wrapText } from '../../../std/wrap-text.ts'
import { MAX_QUESTIONS, type Risk, type RiskCondition, type RiskReport } from '../../model/risks/risk-report.ts'
import { applicationText } from './application-wording.ts'
import { isCuredWith, isMeasured, isSevere, risksThatFit } from './brief.ts'
import { caveatLines, coverageGapLines, notReadyLines } from './caveats.ts'
import { otherRisksText, sharedEntrySentence, shownEntriesOf } from './entries.ts'
import { briefModelLines, modelLines } from './model-wording.ts'
import { patchTitle } from './patch-wording.ts'
import { briefTableOf, SURVIVED_MEANING, tableSummary, untestedText } from './table-wording.ts'
import {
  adviceOf,
  answersOf,
  briefAdviceOf,
  briefEffortText,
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
const ROUTINE_OPERATIONS = ['rollout', 'drain', 'node-loss'] as const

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

interface Content {
  readonly verbose: boolean
  readonly listed: readonly Risk[]
  /** Measured harm has the screen, so questions and lesser harms are left out. */
  readonly isFocused: boolean
}

function detailLines(risk: Risk, label: string, { verbose, isFocused }: Content): readonly Line[] {
  const first = risk.instances[0]!
  const place = [lineText(first.place), ruleText(risk), otherInstancesText(risk, OTHERS_WIDTH)]
  const advice = verbose ? adviceOf(risk) : briefAdviceOf(risk)
  return [
    { label, text: !isFocused || isSevere(first.harm) ? worstText(first) : '' },
    { label, text: place.filter(Boolean).join('  '), style: 'dim' },
    { label, text: advice ? `${advice.label} ${advice.text}` : '' },
    ...(risk.condition && !isFocused ? conditionLines(risk.condition, label) : []),
  ]
}

/** Only `--verbose` gives a shared entry its heading, which repeats the causes. Its risks keep the number that other formats give them. */
function entryLines(entry: readonly Risk[], index: number, content: Content): readonly Line[] {
  const number = `${index + 1}. `
  const indent = ' '.repeat(number.length)
  if (content.verbose && entry.length > 1)
    return [
      { label: number, text: sharedEntrySentence(entry), style: 'bold' },
      ...entry.flatMap((risk) => [
        { label: `${indent}- `, text: riskSentence(risk) },
        ...detailLines(risk, `${indent}  `, content),
      ]),
    ]
  const listed = entry.filter((risk) => content.listed.includes(risk))
  const letterAt = (position: number): string => (listed.length > 1 ? `(${String.fromCharCode(97 + position)}) ` : '')
  return listed.flatMap((risk, position): readonly Line[] => [
    { label: number, text: letterAt(position) + riskSentence(risk), style: 'bold' },
    ...detailLines(risk, indent, content),
  ])
}

/** The questions of the risks come first. Those of the model that have no room are only mentioned. */
function modelQuestionLines(
  { model: { questions = [] } }: RiskReport,
  { listed, isFocused }: Content,
): readonly Line[] {
  const asked = isFocused ? [] : listed.filter(({ condition }) => condition?.question)
  const room = Math.max(0, MAX_QUESTIONS - asked.length)
  return [
    ...questions
      .slice(0, room)
      .flatMap(({ text, answer }) => [{ text }, ...answerLines('', MODEL_ANSWER_LABEL, answer)]),
    { text: questions.length > room ? 'The HTML and JSON reports have a question about the model.' : '' },
  ]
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

function openingOf(report: RiskReport, { verbose, listed }: Content): readonly string[] {
  if (verbose) return [...modelLines(report.model), `${effortText(report)} ${headlineOf(report)}`]
  const omitted = report.risks.length - listed.length
  const all = omitted > 0 ? `--all for ${counted(omitted, listed.length > 0 ? 'more risk' : 'risk')}, or ` : ''
  const sentences = [
    briefEffortText(report),
    listed.length === 0 && headlineOf(report),
    report.table.length > 0 && `Add ${all}--verbose for details.`,
  ]
  return [...briefModelLines(report.model), sentences.filter(Boolean).join(' ')]
}

/** The limits that every search has matter only if the report could be read as an all-clear. */
function limitsOf(report: RiskReport, { verbose, listed }: Content): readonly string[] {
  if (verbose) return caveatLines(report)
  if (!listed.some(isMeasured)) return [untestedText(report.table), ...caveatLines(report, MAX_NOTES)]
  const told = report.risks.filter((risk) => listed.includes(risk) || isCuredWith(risk, listed))
  return [
    otherRisksText(report, told),
    untestedText(report.table, ROUTINE_OPERATIONS),
    ...coverageGapLines(report, MAX_NOTES),
  ]
}

function textWith(report: RiskReport, content: Content, options: RiskTextOptions): string {
  const { verbose, listed } = content
  const styled = (style: Style, texts: readonly string[]): readonly Line[] => texts.map((text) => ({ text, style }))
  const paragraphs: readonly (readonly Line[])[] = [
    [applicationText(report), ...openingOf(report, content)].map((text) => ({ text })),
    styled('warning', notReadyLines(report, verbose ? Infinity : MAX_NOTES)),
    ...shownEntriesOf(report).map((entry, index) => entryLines(entry, index, content)),
    modelQuestionLines(report, content),
    ...(verbose ? [styled('dim', [otherRisksText(report, listed)]), patchLines(report), tableLines(report)] : []),
    styled('dim', limitsOf(report, content)),
  ]
  return paragraphs
    .map((lines) => lines.flatMap((line) => (line.text ? printed(line, options) : [])).join(''))
    .filter(Boolean)
    .join('\n')
}

export function risksText(report: RiskReport, options: RiskTextOptions = {}): string {
  const { verbose = false, rows = Infinity } = options
  const shown = shownRisksOf(report)
  if (verbose || rows === Infinity) return textWith(report, { verbose, listed: shown, isFocused: false }, options)
  const brief = (listed: readonly Risk[]): Content => ({ verbose, listed, isFocused: shown.some(isMeasured) })
  // The width of the real terminal must not decide what a report says.
  const fits = (listed: readonly Risk[]): boolean =>
    textWith(report, brief(listed), { width: SCREEN_COLUMNS }).trimEnd().split('\n').length <= rows
  return textWith(report, brief(risksThatFit(report, fits)), options)
}
