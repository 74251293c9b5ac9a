/** Renders the Questions section of the HTML report. The findings that await an answer have their panels among the others. */
import type { ComponentChildren } from 'preact'
import { el } from '#shared/markup.ts'
import { awaitsAnswer } from '../../../../engine/check/model/findings/grade.ts'
import { answerLines, awaitingText, reasonText } from '../../../../engine/check/report/results/question-wording.ts'
import type { OpenQuestion } from '../../../../engine/check/report/results/questions.ts'
import type { ReadableReport } from '../../../../engine/check/report/wording/wording.ts'
import { list, panel, placeOf, type Section } from './elements.ts'
import { findingTitle } from './findings.ts'

const MAX_OPEN = 5

function questionPanel(question: OpenQuestion, index: number): ComponentChildren {
  const awaiting = question.findings.filter(awaitsAnswer)
  const isAwaited = awaiting.length > 0
  return panel(
    {
      tone: isAwaited ? 'warning' : 'neutral',
      isOpen: isAwaited && index < MAX_OPEN,
      title: question.text,
      aside: isAwaited && awaitingText(awaiting, 'the answer'),
    },
    [reasonText(question, true), ...answerLines(question)].map((line) => el('p.detail', line)),
    list(awaiting.map((finding) => [findingTitle(finding), ' ', placeOf(finding.place)])),
  )
}

/** The questions about what was left out are in the page's header. */
export function questionsSection({ questions = [] }: ReadableReport): Section {
  const ofDoubts = questions.filter(({ leftOut }) => !leftOut)
  return { title: 'Questions', count: ofDoubts.length, content: ofDoubts.map(questionPanel) }
}
