/**
 * Decides what must happen before the button of a command can enter it, so that the command shows what the essay shows.
 *
 * Usually the cluster only has to go on: the steps that the reader has not run yet run first, and the essay's pauses pass at once. To
 * return to an earlier step, the cluster has to start again. That happens only if it holds no work of the reader's own.
 */
import type { History } from '#engine/cluster/history.ts'
import { isIdle } from '#engine/shell/state.ts'
import { terminalIn } from '../../../session/worker/session.ts'
import type { Blocked, LessonStep, ProgressQuery } from '../model.ts'
import { isIdleSearch } from './catch-up.ts'
import { remainingWait } from './causes.ts'
import { type Input, inputsOf, type Run } from './inputs.ts'
import { stepsSpelled } from './matching.ts'
import { followInputs } from './progress.ts'
import { type KnownCommand, missingBefore, unsavedFor, type Walk } from './walk.ts'

export type Preparation =
  | { readonly type: 'blocked'; readonly blocked: Blocked }
  /** The reader has pressed the button twice. */
  | { readonly type: 'already-running' }
  | { readonly type: 'start-again' }
  /** `awaitsCommand`: an earlier step is still running, and has to end before `steps`. */
  | { readonly type: 'go-on'; readonly steps: readonly LessonStep[]; readonly awaitsCommand: boolean }

function unfinishedRun({ world }: History, inputs: readonly Input[], terminal: Run['terminal']): Run | undefined {
  const { shell, pending } = terminalIn(world, terminal)
  if (isIdle(shell) && pending === '') return undefined
  return inputs.findLast((input): input is Run => input.type === 'run' && input.terminal === terminal)
}

/** A step that ran too soon is the only deviation that is not the reader's own work. */
function hasOwnWork({ deviations }: Walk, { actions }: History): boolean {
  const hasOwnFiles = actions.some(({ fact }) => fact.type === 'files/imported' && fact.files.length > 0)
  return hasOwnFiles || deviations.some(({ type }) => type !== 'order')
}

/** Whether running more steps cannot lead to the cluster in which the essay runs this one. */
function isOffThePath(walk: Walk, step: number): boolean {
  const hasGoneFurther = walk.commands.some(({ index, changes }) => changes && index >= step && walk.done.has(index))
  const hasSkipped = missingBefore(walk, Math.min(step, walk.position)).length > 0
  return hasGoneFurther || hasSkipped || walk.deviations.some(({ type }) => type === 'order')
}

/** The file blocks that the command needs. The walk then counts them as saved, because a later command may need another version. */
function takeFilesFor(walk: Walk, command: KnownCommand): readonly LessonStep[] {
  const files = unsavedFor(walk, command).map((index) => walk.steps[index]!)
  walk.saved.push(...files.filter((file) => file.type === 'file'))
  return files
}

/** The steps after `from`, up to the files that `target` needs. */
function stepsBetween(walk: Walk, from: number, target: KnownCommand): readonly LessonStep[] {
  const between = walk.steps.flatMap((step, index): readonly LessonStep[] => {
    if (index <= from || index >= target.index || step.type === 'file' || isIdleSearch(step)) return []
    const command = walk.commands.find((known) => known.index === index)
    return command ? [...takeFilesFor(walk, command), step] : [step]
  })
  return [...between, ...takeFilesFor(walk, target)]
}

/** The part of the last pause that has not passed yet, and then every step from the first one that the reader has left out. */
function stepsToGoOn(walk: Walk, target: KnownCommand, now: number): readonly LessonStep[] {
  const isLeftOut = ({ index, changes }: KnownCommand): boolean =>
    index > (changes ? walk.position : walk.tried) && index < target.index && !walk.done.has(index)
  const first = walk.commands.find(isLeftOut) ?? target
  const millis = remainingWait(walk, now, first.index)
  const steps = stepsBetween(walk, first.index - 1, target)
  return millis > 0 ? [{ type: 'pause', millis }, ...steps] : steps
}

function blockedBy(run: Run): Blocked {
  const command = run.opener ?? run.typed
  if (run.state === 'incomplete') return { by: 'quote', command, press: 'interrupt' }
  return run.state === 'running'
    ? { by: 'program', command: run.typed, press: 'interrupt' }
    : { by: 'shell', command, press: 'endOfInput' }
}

/** What holds the main terminal, if anything does. */
export function blockingCommandIn(history: History): Blocked | undefined {
  const run = unfinishedRun(history, inputsOf(history), 'main')
  return run && blockedBy(run)
}

export function preparationFor(history: History, query: ProgressQuery, step: number): Preparation {
  const inputs = inputsOf(history)
  const { walk } = followInputs(inputs, query)
  const target = walk.commands.find(({ index }) => index === step)!
  const last = unfinishedRun(history, inputs, 'main')
  if (last) {
    const spelled = last.state === 'running' && !last.opener ? stepsSpelled(walk, last.typed) : []
    const running = spelled.findLast(({ index }) => index <= walk.tried)
    if (!running || running.index > step) return { type: 'blocked', blocked: blockedBy(last) }
    if (running.index === step) return { type: 'already-running' }
    return { type: 'go-on', steps: stepsBetween(walk, running.index, target), awaitsCommand: true }
  }
  const losesNothing = !hasOwnWork(walk, history) && !unfinishedRun(history, inputs, 'second')
  if (losesNothing && isOffThePath(walk, step)) return { type: 'start-again' }
  return { type: 'go-on', steps: stepsToGoOn(walk, target, history.world.now), awaitsCommand: false }
}
