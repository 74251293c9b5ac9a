/** The result of a review: each task with its lesson. */
import { useEffect, useRef } from 'preact/hooks'
import type { TaskSummary } from '#exercises/review/task.ts'
import { titleOfPage } from '../../features/practice/catalogue.ts'
import type { Learner } from '../../features/practice/learner.ts'
import { isSolved, type Outcome } from '../../features/practice/record.ts'
import { PRACTICE_STRINGS } from '../../features/practice/strings.ts'
import type { Language } from '../../platform/language.ts'
import { pathTo } from '../../platform/paths.ts'

interface AnswerListProps {
  readonly answers: readonly { readonly task: TaskSummary; readonly outcome: Outcome; readonly note?: string }[]
  readonly learner: Learner
  readonly language: Language
}

export function AnswerList({ answers, learner, language }: AnswerListProps) {
  const strings = PRACTICE_STRINGS[language]
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [])
  return (
    <section class="practice-answers">
      <h2 ref={heading} tabIndex={-1}>
        {strings.reviewed(answers.filter(isSolved).length, answers.length)}
      </h2>
      <ol>
        {answers.map(({ task, outcome, note }) => (
          <li key={task.id}>
            <a href={pathTo(language, task.lesson)}>{titleOfPage(learner.catalogue, task.lesson)}</a>
            <small>{[strings.kinds[task.kind], note].filter(Boolean).join(' · ')}</small>
            <strong data-outcome={outcome}>{strings.outcomes[outcome]}</strong>
          </li>
        ))}
      </ol>
    </section>
  )
}
