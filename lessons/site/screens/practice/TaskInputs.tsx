/** How a review task is answered: by work in the terminal, or by choosing a prediction. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { formatCheckMessage } from '#engine/grading/messages.ts'
import { type Card, commandNamesOf, type Option, type ReviewTask } from '#exercises/review/task.ts'
import type { Outcome } from '../../features/practice/record.ts'
import { PRACTICE_STRINGS } from '../../features/practice/strings.ts'
import { tasksQueries } from '../../features/tasks/ask.ts'
import { useGrade } from '../../features/tasks/use-grade.ts'
import type { Language } from '../../platform/language.ts'
import { sendCommand } from '../../session/cluster-worker.ts'
import { onHelpUsed } from '../../session/help.ts'
import { getState } from '../../session/state.ts'
import { suggestCommand } from '../../session/terminals.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { Graded } from '../../session/worker/exercise.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'

/** How far the cluster runs ahead once a task is solved. A kubelet may first wait for a back-off of five minutes. */
const SETTLING_MILLIS = 60_000
const BACK_OFF_MILLIS = 360_000

interface InputProps {
  readonly card: Card
  readonly language: Language
  readonly finish: (outcome: Outcome) => void
}

/** Whether the learner has asked `why`, in the terminal or with a button. */
function useHasAskedWhy(): { current: boolean } {
  const hasAsked = useRef(false)
  if (useUiState(({ whyQuestion }) => whyQuestion !== undefined)) hasAsked.current = true
  useEffect(
    () =>
      onHelpUsed((command) => {
        hasAsked.current ||= command === 'why'
      }),
    [],
  )
  return hasAsked
}

/** Whether a grading has found that the learner changed or deleted an object that the task's `keep` protects. */
function useHasBrokenConstraint({ exercise }: ReviewTask, graded: Graded | undefined): { readonly current: boolean } {
  const hasBroken = useRef(false)
  const keys = exercise.tasks.flatMap(({ keep }) => keep.flatMap(({ message = 'changed' }) => [message, 'destroyed']))
  if (graded?.tasks.some(({ unmet }) => unmet && keys.includes(unmet.says))) hasBroken.current = true
  return hasBroken
}

interface TerminalWorkProps extends InputProps {
  readonly task: ReviewTask
  readonly offersHint: boolean
}

function Note({ text }: { readonly text: string }) {
  return (
    <p class="quiet">
      <InlineCode text={text} />
    </p>
  )
}

/** Only a cluster that has settled solves the task, so that a crash loop does not pass between two crashes. */
export function TerminalWork({ task, offersHint, card, language, finish }: TerminalWorkProps) {
  const exercise = task.exercise.id
  // `why` explains a failure. A task to do begins without one, so its hint names the commands.
  const commands = commandNamesOf(card)
  const hasHint = offersHint && (task.kind === 'fix' || commands.length > 0)
  const strings = PRACTICE_STRINGS[language]
  const isOpen = useUiState(({ frame, crashed }) => frame !== undefined && crashed === undefined)
  const actionCount = useUiState((state) => state.actionCount)
  const { graded: live } = useGrade(exercise)
  const isSolvedNow = live?.done === true
  const hasBrokenConstraint = useHasBrokenConstraint(task, live)
  const hasUsedHelp = useHasAskedWhy()
  const [feedback, setFeedback] = useState('')
  const solve = () => {
    // The verdict is about a copy that has settled, so the visible cluster catches up with it.
    sendCommand({ type: 'wait', millis: isSolvedNow ? SETTLING_MILLIS : BACK_OFF_MILLIS })
    if (hasBrokenConstraint.current) finish('repaired')
    else finish(hasUsedHelp.current ? 'helped' : 'solved')
  }
  const showHint = () => {
    hasUsedHelp.current = true
    if (task.kind === 'fix') suggestCommand('why', { shouldRun: true })
    else setFeedback(strings.commandHint(commands))
  }
  const check = async () => {
    setFeedback(strings.checking)
    const graded = await tasksQueries.grade(exercise, { settled: true }).catch(() => undefined)
    const unmet = graded?.tasks[0]?.unmet
    const messages = Object.fromEntries(Object.entries(card.messages).map(([key, text]) => [key, text[language]]))
    if (graded?.done) solve()
    else if (getState().actionCount === actionCount)
      setFeedback(unmet ? formatCheckMessage(unmet.says, unmet.facts, language, messages) : strings.checkFailed)
  }
  useEffect(() => {
    setFeedback('')
    if (isSolvedNow && actionCount > 0) void check()
  }, [isSolvedNow, actionCount])
  return (
    <>
      <p class="quiet">{strings.useTerminal}</p>
      <p class="practice-actions">
        <button type="button" class="main" disabled={!isOpen} onClick={() => void check()}>
          {strings.check}
        </button>
        {hasHint && (
          <button type="button" disabled={!isOpen} onClick={showHint}>
            {strings.hint}
          </button>
        )}
        <button type="button" onClick={() => finish('skipped')}>
          {strings.doNotKnow}
        </button>
      </p>
      {hasHint && <Note text={task.kind === 'fix' ? strings.hintCost : strings.commandHintCost} />}
      <p class="feedback" role="status">
        <InlineCode text={feedback} />
      </p>
    </>
  )
}

interface PredictionFormProps extends InputProps {
  /** In the order in which they are shown. */
  readonly options: readonly Option[]
  readonly isOver: boolean
}

export function PredictionForm({ card, options, language, finish, isOver }: PredictionFormProps) {
  const strings = PRACTICE_STRINGS[language]
  const [chosen, setChosen] = useState<string | undefined>(undefined)
  const submit = (event: Event) => {
    event.preventDefault()
    finish(chosen === card.answer ? 'solved' : 'failed')
  }
  const giveUp = () => {
    setChosen(undefined)
    finish('skipped')
  }
  return (
    <form onSubmit={submit}>
      <fieldset class="practice-options" aria-label={strings.options} disabled={isOver}>
        {options.map(({ output, [language]: label }) => (
          <label key={output}>
            <input
              type="radio"
              name="prediction"
              required
              checked={chosen === output}
              onChange={() => setChosen(output)}
            />
            <span>{label === undefined ? <code>{output}</code> : <InlineCode text={label} />}</span>
            {isOver && output === card.answer && <strong class="right">{strings.rightOption}</strong>}
            {isOver && output !== card.answer && output === chosen && <strong>{strings.yourOption}</strong>}
          </label>
        ))}
      </fieldset>
      {!isOver && (
        <p class="practice-actions">
          <button type="submit" class="main">
            {strings.predict}
          </button>
          <button type="button" onClick={giveUp}>
            {strings.doNotKnow}
          </button>
        </p>
      )}
    </form>
  )
}
