/** The map of skills: the next step, and a level for each lesson of the course or each competency of an exam. */
import { useState } from 'preact/hooks'
import type { Learner } from '../../features/practice/learner.ts'
import { NextStepLink } from '../../features/practice/NextStepLink.tsx'
import { nextStepFor } from '../../features/practice/next-step.ts'
import {
  LEVELS,
  missesIn,
  type Need,
  needOf,
  resultsOf,
  type Skill,
  SOURCES,
  skillOfCompetency,
  skillOfLesson,
} from '../../features/practice/skills.ts'
import { PRACTICE_STRINGS, type PracticeStrings } from '../../features/practice/strings.ts'
import { useLearner } from '../../features/practice/use-download.ts'
import { ProgressMenu } from '../../features/progress-menu/ProgressMenu.tsx'
import type { Language } from '../../platform/language.ts'
import { pathTo } from '../../platform/paths.ts'
import { STRINGS } from '../../ui/strings.ts'
import { Loading } from './Loading.tsx'
import './practice.css'

interface Row extends Skill {
  readonly title: string
  /** The lesson that it links to. */
  readonly lesson: string
  /** What would bring a lesson closer to solid. */
  readonly missing?: Need | undefined
}

interface Group {
  readonly title: string
  readonly weight?: number
  readonly rows: readonly Row[]
}

const COURSE = 'course'

/** `view` is `COURSE` or the id of an exam. A competency links to its first lesson that is not solid. */
function groupsOf(learner: Learner, view: string): readonly Group[] {
  const results = resultsOf(learner)
  const skillOf = (lesson: string): Skill => skillOfLesson(lesson, results)
  if (view === COURSE)
    return learner.catalogue.chapters
      .map(({ title, pages }) => ({
        title,
        rows: pages
          .filter(({ isLesson }) => isLesson)
          .map((page) => ({
            title: page.title,
            lesson: page.id,
            missing: needOf(skillOf(page.id).results),
            ...skillOf(page.id),
          })),
      }))
      .filter(({ rows }) => rows.length > 0)
  return learner.catalogue.exams[view]!.map(({ title, weight, competencies }) => ({
    title,
    weight,
    rows: competencies.map((competency) => ({
      title: competency.title,
      lesson: competency.lessons.find((id) => skillOf(id).level !== 'solid') ?? competency.lessons[0]!,
      ...skillOfCompetency(competency, results),
    })),
  }))
}

/** Such as `Learning · Exercises 1/1 · Quiz 2/3 · 1 with help`. */
function summaryOf({ level, results }: Skill, strings: PracticeStrings): string {
  const counts = SOURCES.flatMap((source) => {
    const ofSource = results.filter((result) => result.source === source)
    const right = ofSource.length - missesIn(ofSource).length
    return ofSource.length === 0 ? [] : `${strings.sources[source]}\u00a0${right}/${ofSource.length}`
  })
  const notes = (['helped', 'faded'] as const).flatMap((mark) => {
    const count = results.filter((result) => result.mark === mark).length
    return count === 0 ? [] : strings.marks[mark](count)
  })
  return [strings.levels[level], ...counts, ...notes].join(' · ')
}

function SkillGroup({
  group: { title, weight, rows },
  language,
}: {
  readonly group: Group
  readonly language: Language
}) {
  const strings = PRACTICE_STRINGS[language]
  return (
    <section class="skill-group">
      <h2>{title}</h2>
      <small>
        {strings.solidOf(rows.filter(({ level }) => level === 'solid').length, rows.length)}
        {weight !== undefined && ` · ${strings.ofExam(weight)}`}
      </small>
      <ul>
        {rows.map((row) => (
          <li key={row.title} class={`skill ${row.level}`}>
            <a href={pathTo(language, row.lesson)}>{row.title}</a>
            <small class={row.results.length === 0 ? 'visually-hidden' : ''}>{summaryOf(row, strings)}</small>
            {row.missing && (row.level === 'learning' || row.level === 'weak') && (
              <small>{strings.toSolid[row.missing]}</small>
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}

function SkillMap({ learner, language }: { readonly learner: Learner; readonly language: Language }) {
  const strings = PRACTICE_STRINGS[language]
  const [view, setView] = useState(COURSE)
  const groups = groupsOf(learner, view)
  const rows = groups.flatMap((group) => group.rows)
  return (
    <>
      <NextStepLink step={nextStepFor(learner)} language={language} />
      {learner.practice.placement === undefined && <a href={pathTo(language, 'placement')}>{strings.toPlacement}</a>}
      <div class="skill-bar">
        <fieldset class="practice-actions" aria-label={strings.view}>
          {[COURSE, ...Object.keys(learner.catalogue.exams)].map((name) => (
            <button key={name} type="button" aria-pressed={name === view} onClick={() => setView(name)}>
              {name === COURSE ? strings.course : name.toUpperCase()}
            </button>
          ))}
        </fieldset>
        <ProgressMenu strings={STRINGS[language]} />
      </div>
      <ul class="skill-legend">
        {LEVELS.map((level) => (
          <li key={level} class={`skill ${level}`}>
            {strings.levels[level]} <b>{rows.filter((row) => row.level === level).length}</b>
            <small>{strings.levelRules[level]}</small>
          </li>
        ))}
      </ul>
      <div class="skill-map">
        {groups.map((group) => (
          <SkillGroup key={group.title} group={group} language={language} />
        ))}
      </div>
    </>
  )
}

export function SkillsPage({ language }: { readonly language: Language }) {
  const { value: learner, retry } = useLearner(language)
  return (
    <div class="practice not-content" data-pagefind-ignore>
      {learner ? <SkillMap learner={learner} language={language} /> : <Loading retry={retry} language={language} />}
    </div>
  )
}
