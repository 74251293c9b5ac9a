/** The result of the latest finished placement test: the next step, and what the test has and has not shown. */
import { useEffect, useRef } from 'preact/hooks'
import { type CoursePage, lessonsOf } from '../../features/practice/catalogue.ts'
import type { Learner } from '../../features/practice/learner.ts'
import { NextStepLink } from '../../features/practice/NextStepLink.tsx'
import { nextStepFor } from '../../features/practice/next-step.ts'
import { askedIn, type Finding, findingFor } from '../../features/practice/placement.ts'
import { isSolved } from '../../features/practice/record.ts'
import { resultsOf, skillOfLesson } from '../../features/practice/skills.ts'
import { PRACTICE_STRINGS } from '../../features/practice/strings.ts'
import type { Language } from '../../platform/language.ts'
import { pathTo } from '../../platform/paths.ts'

const GROUPS = [
  { name: 'revisit', findings: ['gap', 'missed'] },
  { name: 'known', findings: ['known'] },
  { name: 'mixed', findings: ['mixed'] },
] as const

export function PlacementResult({ learner, language }: { readonly learner: Learner; readonly language: Language }) {
  const { catalogue, practice } = learner
  const strings = PRACTICE_STRINGS[language]
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [])
  if (!practice.placement) return null
  const asked = askedIn(catalogue, practice, practice.placement.startedAt)
  const results = resultsOf(learner)
  const levelOf = (id: string) => skillOfLesson(id, results).level
  const lessonsWith = (findings: readonly Finding[]): readonly CoursePage[] =>
    lessonsOf(catalogue).filter(({ id }) => findings.includes(findingFor(id, asked)))
  return (
    <>
      <h2 ref={heading} tabIndex={-1}>
        {strings.reviewed(asked.filter(isSolved).length, asked.length)}
      </h2>
      <p class="quiet">
        {strings.takenOn(new Date(practice.placement.startedAt).toLocaleDateString(language, { dateStyle: 'long' }))}
      </p>
      <NextStepLink step={nextStepFor(learner)} language={language} />
      <div class="skill-map">
        {GROUPS.filter(({ findings }) => lessonsWith(findings).length > 0).map(({ name, findings }) => (
          <section key={name} class="skill-group">
            <h3>{strings.findings[name]}</h3>
            <ul>
              {lessonsWith(findings).map(({ id, title }) => (
                <li key={id} class={`skill ${levelOf(id)}`}>
                  <a href={pathTo(language, id)}>{title}</a>
                  <small>
                    {strings.levelNow}
                    {strings.levels[levelOf(id)]}
                  </small>
                </li>
              ))}
            </ul>
          </section>
        ))}
      </div>
      <p>
        {strings.untested(lessonsWith(['untested']).length)} <a href={pathTo(language, 'skills')}>{strings.toSkills}</a>
      </p>
    </>
  )
}
