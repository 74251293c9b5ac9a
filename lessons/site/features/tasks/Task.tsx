/** One task of an exercise, an exam or a drill, with its mark, its feedback, its answer field and its hints. */
import type { ComponentChildren } from 'preact'
import type { TaskResult } from '#engine/grading/grade.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { ICONS } from '../../ui/icons.tsx'
import type { Strings } from '../../ui/strings.ts'
import { AnswerForm } from './AnswerForm.tsx'
import type { ExerciseProse } from './exercise-prose.ts'
import { useTaskListing } from './listed-tasks.ts'
import { isFolded } from './task-feedback.ts'

export interface TaskProps {
  readonly task: ExerciseProse['tasks'][number]
  readonly state: TaskResult | undefined
  readonly feedback: string | undefined
  /** The feedback is about work that the learner has not come to yet. */
  readonly isMuted?: boolean
  readonly opened?: number
  readonly openHint?: () => void
  /** The state is from before the user's last action. */
  readonly isOutdated?: boolean
  readonly children?: ComponentChildren
  readonly strings: Strings
}

/** Outdated feedback keeps its room, so that the tasks do not move after every command. */
function Feedback({ state, feedback, isMuted = false, isOutdated, strings }: TaskProps) {
  if (feedback === undefined) return null
  const text = (
    <span data-outdated={isOutdated ? strings.grading : undefined}>
      <InlineCode text={feedback} />
    </span>
  )
  if (!isFolded(state, isMuted)) return <p class={isMuted ? 'nearest muted' : 'nearest'}>{text}</p>
  return (
    <details class="nearest muted">
      <summary>{strings.whatIsMissing}</summary>
      {text}
    </details>
  )
}

export function TaskItem(props: TaskProps) {
  const { task, state, opened = 0, openHint, isOutdated, children, strings } = props
  const isMet = state?.state === 'met'
  return (
    <li class={`task ${state?.state ?? 'pending'}`}>
      <span
        class="task-sign"
        role="img"
        aria-label={isOutdated ? strings.grading : isMet ? strings.met : strings.pending}
      >
        {isMet ? ICONS.check : null}
      </span>
      <div>
        <p>
          <InlineCode text={task.text} />
        </p>
        <Feedback {...props} />
        {children}
        {!isMet && task.answered && <AnswerForm task={task} strings={strings} />}
        {task.hints.slice(0, opened).map((hint) => (
          <p key={hint} class="hint">
            <InlineCode text={hint} />
          </p>
        ))}
        {!isMet && opened < task.hints.length && (
          <button type="button" class="quiet-button" onClick={openHint}>
            {opened === 0 ? strings.hint : strings.moreHint}
          </button>
        )}
      </div>
    </li>
  )
}

/** A task in the page's text, which a phone repeats above its terminal. */
export function Task(props: TaskProps) {
  useTaskListing(props)
  return <TaskItem {...props} />
}
