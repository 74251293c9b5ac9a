/** One task of a review or of the placement test, next to a cluster of its own. Give each task its own `key`. */
import type { RefObject } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { EXIT_COMMENT } from '#engine/grading/exit-comment.ts'
import { commandsOf } from '#engine/grading/prose.ts'
import {
  type Card,
  cardOf,
  exerciseIdOfTask,
  type ReviewTask,
  seedOfVariant,
  type TaskSummary,
} from '#exercises/review/task.ts'
import { withVariant } from '#exercises/scene-names.ts'
import { titleOfPage } from '../../features/practice/catalogue.ts'
import type { Learner } from '../../features/practice/learner.ts'
import { addPractice, type Outcome, placementTime, type TaskAnswer } from '../../features/practice/record.ts'
import { rotatedOptions, variantAfter } from '../../features/practice/repetition.ts'
import { answersTo } from '../../features/practice/schedule.ts'
import { PRACTICE_STRINGS } from '../../features/practice/strings.ts'
import { useDownload } from '../../features/practice/use-download.ts'
import { useTaskListing } from '../../features/tasks/listed-tasks.ts'
import type { Language } from '../../platform/language.ts'
import { pathTo } from '../../platform/paths.ts'
import { sceneUrl } from '../../platform/scene-url.ts'
import { sendCommand } from '../../session/cluster-worker.ts'
import { showPane } from '../../session/panes.ts'
import { sessionStore } from '../../session/saved-session.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { CommandText } from '../../ui/CommandText.tsx'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { STRINGS } from '../../ui/strings.ts'
import { Workspace } from '../../workspace/Workspace.tsx'
import { Loading } from './Loading.tsx'
import { PredictionForm, TerminalWork } from './TaskInputs.tsx'
import '../../ui/styles/exam.css'

interface TaskRoomProps {
  readonly task: TaskSummary
  readonly learner: Learner
  readonly source: TaskAnswer['source']
  readonly language: Language
  /** Such as "Task 2 of 5". */
  readonly position: string
  /** From 0 to 1. */
  readonly progress: number
  readonly next: () => void
  readonly stop: () => void
}

/** A task always starts in a new cluster, so the sessions that the workspace has saved are of no use. */
function discardTaskSessions(): void {
  for (const id of sessionStore.ids()) if (id.startsWith('review/')) sessionStore.at(id).save(undefined)
}

/** An `# exit 1` comment would give a prediction away. */
const linesOf = ({ script }: Card): readonly string[] =>
  commandsOf(script).map((line) => line.replace(EXIT_COMMENT, ''))

function Prompt({ text, language }: { readonly text: string; readonly language: Language }) {
  const task = { id: 'prompt', text, hints: [], answered: false }
  useTaskListing({ task, state: undefined, feedback: undefined, strings: STRINGS[language] })
  return (
    <p class="practice-prompt">
      <InlineCode text={text} />
    </p>
  )
}

function Script({ card }: { readonly card: Card }) {
  return (
    <pre class="practice-script">
      <CommandText text={linesOf(card).join('\n')} />
    </pre>
  )
}

/** Types the commands of a prediction as soon as the cluster is there, and skips the time that they wait. */
function useRunPrediction(card: Card | undefined, isAnswered: boolean): void {
  const isOpen = useUiState(({ frame }) => frame !== undefined)
  useEffect(() => {
    if (card?.answer === undefined || !isAnswered || !isOpen) return
    sendCommand({ type: 'enter', lines: linesOf(card) })
    sendCommand({ type: 'finishInput' })
  }, [isAnswered, isOpen])
}

/** It takes focus, so that screen readers announce it and Tab leads to the next task. */
function Verdict(props: TaskRoomProps & { readonly card: Card; readonly outcome: Outcome }) {
  const { task, learner, language, card, outcome, next } = props
  const strings = PRACTICE_STRINGS[language]
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    showPane('lesson')
    // On a narrow screen, the pane is hidden until the next frame.
    requestAnimationFrame(() => {
      heading.current?.focus({ preventScroll: true })
      heading.current?.parentElement?.scrollIntoView({ block: 'nearest' })
    })
  }, [])
  return (
    <section class="practice-verdict" data-outcome={outcome}>
      <h3 ref={heading} tabIndex={-1}>
        {strings.outcomes[outcome]}
      </h3>
      {outcome === 'repaired' && <p>{strings.repaired}</p>}
      <p>
        <InlineCode text={card.explanation[language]} />
      </p>
      <p class="quiet">{task.kind === 'predict' ? strings.ran : strings.solution}</p>
      {task.kind !== 'predict' && <Script card={card} />}
      <p class="practice-actions">
        <button type="button" class="main" onClick={next}>
          {strings.next}
        </button>
        <a href={pathTo(language, task.lesson)} target="_blank" rel="noopener">
          {strings.fromLesson}
          {titleOfPage(learner.catalogue, task.lesson)}
        </a>
      </p>
    </section>
  )
}

interface TaskOutcome {
  readonly outcome: Outcome | undefined
  readonly finish: (outcome: Outcome) => void
}

/** Stores the first outcome. A check that ends after it, or after the learner has left, is ignored. */
function useOutcome(shown: Omit<TaskAnswer, 'at' | 'outcome'>): TaskOutcome {
  const [outcome, setOutcome] = useState<Outcome | undefined>(undefined)
  const isFinished = useRef(false)
  useEffect(
    () => () => {
      isFinished.current = true
    },
    [],
  )
  const finish = (result: Outcome) => {
    if (isFinished.current) return
    isFinished.current = true
    const at = shown.source === 'placement' ? placementTime() : Date.now()
    addPractice({ answers: [{ ...shown, at, outcome: result }] })
    setOutcome(result)
  }
  return { outcome, finish }
}

/** Returns the reference for the heading, which takes focus. Leaving the task restores the page's panes. */
function useOpenTask(): RefObject<HTMLHeadingElement> {
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    discardTaskSessions()
    heading.current?.focus()
    return () => {
      // The workspace saves its session when it is removed, which happens after this.
      queueMicrotask(discardTaskSessions)
      showPane('lesson')
      document.documentElement.dataset.pane = 'lesson'
    }
  }, [])
  return heading
}

export function TaskRoom(props: TaskRoomProps) {
  const { task, learner, source, language, position, progress, stop } = props
  const strings = PRACTICE_STRINGS[language]
  const exercise = exerciseIdOfTask(task.id)
  const [earlier] = useState(() => answersTo(learner, task.id))
  const [seed] = useState(Date.now)
  const variant = variantAfter(earlier, task, seed, source)
  const { value: file, retry } = useDownload<ReviewTask>(sceneUrl(exercise))
  const card = file && cardOf(file, variant)
  const { outcome, finish } = useOutcome({ task: task.id, source, variant })
  const heading = useOpenTask()
  useRunPrediction(card, outcome !== undefined)
  const isPrediction = task.kind === 'predict'
  return (
    <div class="exam-room practice-room lesson-page not-content">
      <header class="exam-bar">
        <span>{position}</span>
        <progress value={progress} aria-label={strings.progress} />
        <button type="button" onClick={stop}>
          {strings.stop}
        </button>
      </header>
      <div class="prose">
        <h2 ref={heading} tabIndex={-1}>
          {strings.kinds[task.kind]}
        </h2>
        {!card && <Loading retry={retry} language={language} />}
        {card && <Prompt text={card.prompt[language]} language={language} />}
        {card && isPrediction && <Script card={card} />}
        {card && isPrediction && (
          <PredictionForm
            card={card}
            options={rotatedOptions(card, seed)}
            language={language}
            finish={finish}
            isOver={!!outcome}
          />
        )}
        {card && !isPrediction && !outcome && (
          <TerminalWork task={file} offersHint={source === 'review'} card={card} language={language} finish={finish} />
        )}
        {card && outcome && <Verdict {...props} card={card} outcome={outcome} />}
      </div>
      {card && (outcome || !isPrediction) ? (
        <Workspace
          kind="practice"
          name={exercise}
          language={language}
          origin={{ preset: withVariant(`exercise:${exercise}`, variant), seed: seedOfVariant(variant) }}
          textTab={strings.task}
        />
      ) : (
        <p class="practice-waiting">{isPrediction && strings.runsLater}</p>
      )}
    </div>
  )
}
