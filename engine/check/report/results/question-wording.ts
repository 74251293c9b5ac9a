/** Words the questions of a report. Each format escapes the text itself. */

import { counted } from '../../../std/plural.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { awaitsAnswer } from '../../model/findings/grade.ts'
import { shortList } from './phrases.ts'
import type { OpenQuestion } from './questions.ts'

const REASONS_WIDTH = 240

/** `Reason: the flag --post-renderer is not understood (deploy.sh:3:1).` */
export function reasonText({ reasons }: OpenQuestion, isComplete = false): string {
  const clauses = reasons.map(({ reason, place }) => (place ? `${reason} (${placeText(place)})` : reason))
  const list = shortList(clauses, isComplete ? Number.POSITIVE_INFINITY : REASONS_WIDTH)
  return `Reason: ${list}.`
}

export const toFailLines = ({ toFail }: OpenQuestion): readonly string[] =>
  toFail ? [`${toFail.condition}: ${toFail.config}`] : []

/** The ways to answer. No punctuation follows a command or a line of YAML, so that it can be copied. */
export function answerLines(question: OpenQuestion): readonly string[] {
  const { config, command, remedy } = question
  const configLines = config?.trimEnd().split('\n') ?? []
  const inConfig =
    configLines.length > 1
      ? ['Answer in kubefold.yaml:', ...configLines.map((line) => `  ${line}`)]
      : configLines.map((line) => `Answer in kubefold.yaml: ${line}`)
  return [
    ...inConfig,
    ...(command ? [config ? `Or run: ${command}` : `Answer: run ${command}`] : []),
    ...(remedy ? [`Answer: ${remedy}`] : []),
    ...toFailLines(question),
  ]
}

/** The question, its reason and one way to answer it. YAML of several lines does not fit on a line, and needs `--verbose`. */
export function questionLine(question: OpenQuestion): string {
  const { toFail: _, ...asked } = question
  const { config, ...withoutConfig } = asked
  const fitsOnLine = !config?.trimEnd().includes('\n')
  const [answer = config ? 'Answer in kubefold.yaml: --verbose shows the lines.' : ''] = answerLines(
    fitsOnLine ? asked : withoutConfig,
  )
  return `Question: ${question.text} ${reasonText(question)} ${answer}`.trimEnd()
}

export const questionLines = (question: OpenQuestion): readonly string[] => [
  `Question: ${question.text}`,
  reasonText(question),
  ...answerLines(question),
]

/** `2 findings await an answer` */
export const awaitingText = (findings: readonly Finding[], answer = 'an answer'): string =>
  `${counted(findings.length, 'finding')} ${findings.length === 1 ? 'awaits' : 'await'} ${answer}`

export const isAwaited = ({ findings }: OpenQuestion): boolean => findings.some(awaitsAnswer)
