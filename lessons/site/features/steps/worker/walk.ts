/** What is known about the reader's way through an essay, after some of the session's inputs. */
import { filesToSave, type LessonFile } from '../../../session/lesson-files.ts'
import type { CommandStep, Deviation, LessonStep, Slip } from '../model.ts'
import { isChangingStep } from './effects.ts'
import type { Run } from './inputs.ts'
import { keyOf } from './spelling.ts'

export interface KnownCommand extends CommandStep {
  readonly index: number
  readonly key: string
  /** Later steps may depend on it. This is corrected when the reader passes over a step that has nothing to change. */
  changes: boolean
}

interface Completion {
  readonly run: Run
  /** No step or pause before it was missing, so running it again is a repeat, and not a retry. */
  readonly isInOrder: boolean
}

export interface Walk {
  readonly steps: readonly LessonStep[]
  readonly commands: readonly KnownCommand[]
  readonly done: Map<number, Completion>
  /** The last run of each step that its button has started. */
  readonly pressed: Map<number, { readonly run: Run; readonly slip: Slip | undefined }>
  /** The last slip at each step. */
  readonly attempts: Map<number, Slip>
  readonly saved: LessonFile[]
  /** Oldest first. `words` are those by which its traces in an output can be recognised. */
  readonly deviations: (Deviation & {
    readonly action: number
    readonly words: readonly string[]
    readonly isRunning?: boolean
  })[]
  /** The keys of the commands that have worked, and are each only a part of a step. */
  readonly parts: Set<string>
  /** The furthest step that has worked, and the furthest that was tried. */
  position: number
  tried: number
}

export function beginWalk(steps: readonly LessonStep[]): Walk {
  const commands = steps.flatMap((step, index) =>
    step.type === 'command' ? { ...step, index, key: keyOf(step.command), changes: isChangingStep(step) } : [],
  )
  return {
    steps,
    commands,
    done: new Map(),
    pressed: new Map(),
    attempts: new Map(),
    saved: [],
    deviations: [],
    parts: new Set(),
    position: -1,
    tried: -1,
  }
}

export const missingBefore = ({ commands, done }: Walk, step: number): readonly KnownCommand[] =>
  commands.filter(({ index, changes }) => changes && index < step && !done.has(index))

/** The commands with which the reader can go on from that step without skipping a change. */
export function upcomingOf(walk: Walk, from = walk.position): readonly KnownCommand[] {
  const ahead = walk.commands.filter(({ index }) => index > from)
  return ahead.slice(0, ahead.findIndex(({ changes }) => changes) + 1 || undefined)
}

/** A reader may also go on after a step that has not worked. */
export const expectedOf = (walk: Walk): readonly KnownCommand[] => [
  ...upcomingOf(walk),
  ...walk.commands.filter(({ index }) => index === walk.tried && index > walk.position),
  ...upcomingOf(walk, walk.tried),
]

/** Whether the reader has made a change of their own since that step ran. */
export const hasExperimented = ({ deviations, done }: Walk, since: number): boolean =>
  deviations.some(
    ({ type, action, isRunning }) =>
      !isRunning && type !== 'repeat' && type !== 'order' && action > (done.get(since)?.run.action ?? -1),
  )

/** Whether a later step has changed the cluster. */
export const isPassed = ({ commands, done }: Walk, step: number): boolean =>
  commands.some(({ index, changes }) => changes && index > step && done.has(index))

const filesIn = (steps: readonly LessonStep[]): readonly LessonFile[] => steps.filter((step) => step.type === 'file')

/** The positions of the file blocks that the command needs and that are not saved. */
export function unsavedFor({ steps, saved }: Walk, { command, index }: KnownCommand): readonly number[] {
  const versionsOf = (name: string) => saved.filter((file) => file.name === name).map(({ text }) => text)
  const files = filesToSave(command, filesIn(steps), filesIn(steps.slice(0, index)).length, versionsOf)
  return files.map((file) => steps.indexOf(file as LessonStep))
}

/** A pause counts from the last command before it. Undefined while the last change before it has not run. */
export function endOfPause(walk: Walk, pause: number, timeOf = (run: Run) => run.at): number | undefined {
  const { steps, commands, done } = walk
  const start = commands.findLast(({ index, changes }) => index < pause && (changes || done.has(index)))
  const run = start && done.get(start.index)?.run
  if (!start || !run) return undefined
  return steps
    .slice(start.index, pause + 1)
    .reduce((at, step) => at + (step.type === 'pause' ? step.millis : 0), timeOf(run))
}

/**
 * Whether the reader has changed something that would be lost if the cluster started again. A step that ran too soon is not their own
 * work. Nor is a repeated step, unless they have kept it by going on to a later step.
 */
export function hasOwnWork({ deviations, done, position }: Walk): boolean {
  const lastStepAction = done.get(position)?.run.action ?? -1
  return deviations.some(({ type, action }) => type !== 'order' && (type !== 'repeat' || action < lastStepAction))
}
