/**
 * The tasks of an exercise and their progress. They are graded automatically whenever the cluster changes, and every
 * unmet task explains what is missing.
 */

import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { useTerminalHelp } from '../../session/terminal-help.ts'
import { suggestCommand } from '../../session/terminals.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { Graded } from '../../session/worker/exercise.ts'
import { STRINGS, type Strings } from '../../ui/strings.ts'
import { RunButton } from '../failed-run/RunButton.tsx'
import { type ExerciseProgress, type FormerIds, progressIn, saveProgress } from '../progress/progress.ts'
import { ProgressMenu } from '../progress-menu/ProgressMenu.tsx'
import { tasksQueries } from '../tasks/ask.ts'
import type { ExerciseProse } from '../tasks/exercise-prose.ts'
import { FinalGrade, type FinalResult } from '../tasks/FinalGrade.tsx'
import { Introduction } from '../tasks/Introduction.tsx'
import { Task, type TaskProps } from '../tasks/Task.tsx'
import { feedbackFor, isWaiting, needsAttention, withoutAnswers } from '../tasks/task-feedback.ts'
import { dependsOnTraffic, useGrade } from '../tasks/use-grade.ts'
import { useTaskCause } from '../tasks/use-task-cause.ts'

interface ExercisePanelProps {
  readonly exercise: string
  readonly language: Language
  readonly prose: ExerciseProse | undefined
  /** Also offers the grading of an exam. */
  readonly isExam?: boolean
  readonly onGrade?: (graded: Graded) => void
  /** Shown once the exercise is recorded as solved. */
  readonly afterSolved?: ComponentChildren
  /** Shown above the commands of the solution. */
  readonly children?: ComponentChildren
}

function useProgress(
  exercise: string,
  graded: Graded | undefined,
  former: FormerIds | undefined,
): readonly [ExerciseProgress, (hint: string) => void] {
  const [progress, setProgress] = useState<ExerciseProgress>(() => ({ done: false, met: [], hints: [], answers: {} }))
  const save = (change: Partial<ExerciseProgress>) => {
    saveProgress(exercise, change)
    setProgress(progressIn(exercise, former))
  }
  useEffect(() => setProgress(progressIn(exercise, former)), [])
  useEffect(() => {
    if (!graded?.loaded) return
    const met = graded.tasks.filter(({ state }) => state === 'met').map(({ id }) => id)
    const before = progressIn(exercise, former)
    if (met.some((id) => !before.met.includes(id)) || (graded.done && !before.done))
      save({ done: before.done || graded.done, met: [...new Set([...before.met, ...met])] })
  }, [graded])
  const recordHint = (hint: string) => save({ hints: [...new Set([...progressIn(exercise, former).hints, hint])] })
  return [progress, recordHint]
}

interface GradedTaskProps extends Omit<TaskProps, 'state' | 'feedback'> {
  readonly results: Graded['tasks']
  readonly openAnswers: Graded['openAnswers']
  readonly prose: ExerciseProse
  readonly language: Language
  /** Until the learner has done something, every task is unmet and needs no comment. */
  readonly hasBegun: boolean
}

/** The feedback of a later task is muted until the learner's work changes it, or causes a fault. */
function GradedTask({ results, openAnswers = [], prose, language, hasBegun, ...props }: GradedTaskProps) {
  const state = results.find(({ id }) => id === props.task.id)
  const lacking = state && feedbackFor(state, results, prose.messages, language)
  const isGraded = state !== undefined && !isWaiting(state)
  const atFirst = useRef<string | undefined>(undefined)
  if (isGraded) atFirst.current ??= lacking ?? ''
  const cause = useTaskCause(hasBegun && isGraded ? state : undefined, language)
  const standsOut = isGraded && (needsAttention(state, results) || cause !== undefined || lacking !== atFirst.current)
  const feedback = cause === undefined ? lacking : `${lacking} ${cause}`
  const known = [...prose.tasks.map(({ text }) => text), state?.unmet?.facts.said].join(' ')
  const shown = hasBegun && feedback ? withoutAnswers(feedback, openAnswers, known) : undefined
  return <Task {...props} state={state} feedback={shown} isMuted={!standsOut} />
}

interface SolutionProps {
  readonly lines: readonly string[]
  readonly strings: Strings
  readonly children: ComponentChildren
}

function Solution({ lines, strings, children }: SolutionProps) {
  if (lines.length === 0) return null
  return (
    <details class="solution">
      <summary>{strings.solution}</summary>
      {children}
      <ol>
        {lines.map((line) => (
          <li key={line}>
            <button type="button" onClick={() => suggestCommand(line)} title={strings.typeCommand}>
              <code>{line}</code>
            </button>
          </li>
        ))}
      </ol>
    </details>
  )
}

const hintCount = ({ hints }: ExerciseProgress, task: string): number =>
  hints.filter((hint) => hint.startsWith(`${task}/`)).length

/** Answers `hint` in the terminal with the next hint of the first unmet task. */
function useTerminalHints({ exercise, language, prose }: ExercisePanelProps, recordHint: (hint: string) => void): void {
  const strings = STRINGS[language]
  useTerminalHelp({
    async nextHint() {
      if (!prose) return strings.notLoaded
      // The panel's grade may be a few commands old.
      const { tasks } = await tasksQueries.grade(exercise)
      const at = prose.tasks.findIndex(({ id }) => tasks.find((task) => task.id === id)?.state !== 'met')
      if (at < 0) return strings.noHintNeeded
      const { id, hints } = prose.tasks[at]!
      const opened = hintCount(progressIn(exercise, prose.former), id)
      const numbered = (text: string) => text.replace('{number}', String(at + 1))
      if (opened >= hints.length) return numbered(strings.noHintLeft)
      recordHint(`${id}/${opened}`)
      return numbered(strings.hintFor).replace('{hint}', () => hints[opened]!)
    },
  })
}

const loadRunPanel = async () => (await import('../failed-run/TaskRunPanel.tsx')).TaskRunPanel

export function ExercisePanel(props: ExercisePanelProps) {
  const { exercise, language, prose, isExam, onGrade, children } = props
  const strings = STRINGS[language]
  const { graded: live, pending } = useGrade(exercise)
  const [result, setResult] = useState<FinalResult | undefined>(undefined)
  const sessionChanges = useUiState((state) => state.sessionChanges)
  useEffect(() => setResult(undefined), [sessionChanges])
  const final = result?.sessionChanges === sessionChanges ? result.graded : undefined
  const graded = final ?? live
  const isOutdated = !final && pending !== undefined
  useEffect(() => graded && onGrade?.(graded), [JSON.stringify(graded?.tasks.map(({ state }) => state))])
  const [progress, noteHint] = useProgress(exercise, graded, prose?.former)
  useTerminalHints(props, noteHint)
  const touched = useUiState((state) => state.frame?.undoable ?? false) || dependsOnTraffic(graded)
  if (!prose) return <p class="quiet">{strings.notLoaded}</p>
  const hintsOf = (id: string) => hintCount(progress, id)
  return (
    <section class="exercise not-content" aria-label={strings.exercise}>
      <header>
        <h3>{prose.title}</h3>
        <small class="grading">{isOutdated && strings[pending]}</small>
        <ProgressMenu strings={strings} />
      </header>
      {graded && !graded.loaded && <p class="quiet">{strings.notLoaded}</p>}
      <Introduction prose={prose} />
      <ol class={isOutdated ? 'tasks outdated' : 'tasks'}>
        {prose.tasks.map((task) => (
          <GradedTask
            key={task.id}
            task={task}
            results={graded?.tasks ?? []}
            openAnswers={graded?.openAnswers}
            prose={prose}
            language={language}
            hasBegun={touched}
            opened={hintsOf(task.id)}
            openHint={() => noteHint(`${task.id}/${hintsOf(task.id)}`)}
            isOutdated={isOutdated}
            strings={strings}
          >
            <RunButton
              load={loadRunPanel}
              props={{ task: task.id, text: task.text, messages: prose.messages, language }}
              isOffered={live?.failedRuns?.includes(task.id) ?? false}
            />
          </GradedTask>
        ))}
      </ol>
      <p class="verdict" role="status" aria-live="polite">
        {graded?.done && !isOutdated ? strings.solved : progress.done ? strings.solvedBefore : ''}
      </p>
      {progress.done && props.afterSolved}
      {isExam && live?.loaded && (
        <FinalGrade exercise={exercise} graded={final} onResult={setResult} strings={strings} />
      )}
      <footer>
        <Solution lines={prose.solution} strings={strings}>
          {children}
        </Solution>
      </footer>
    </section>
  )
}
