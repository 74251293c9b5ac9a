/**
 * Decides what must happen before the button of a command can enter it, so that the command shows what the essay shows.
 *
 * Usually the cluster only has to go on: the steps that the reader has not run yet run first, and the essay's pauses pass at once. To
 * return to an earlier step, the cluster has to start again. That happens only if it holds no work of the reader's own.
 */
import type { History } from '#engine/cluster/history.ts'
import { HOME } from '#engine/cluster/terminal/terminal.ts'
import { isIdle } from '#engine/shell/state.ts'
import { unique } from '#engine/std/lists.ts'
import { type Session, terminalIn } from '../../../session/worker/session.ts'
import { type Blocked, type CatchUpRequest, type LessonStep, OWN_VERSIONS, type ProgressQuery } from '../model.ts'
import { beginCatchUp, goOn, isUnneededSearch } from './catch-up.ts'
import { remainingWait } from './causes.ts'
import { blockedBy, type Input, inputsOf, type Run } from './inputs.ts'
import { stepsSpelled } from './matching.ts'
import { freeFolder, nodeAt } from './own-files.ts'
import { followInputs } from './progress.ts'
import { hasOwnWork, type KnownCommand, missingBefore, unsavedFor, type Walk } from './walk.ts'

export type Preparation =
  | { readonly type: 'blocked'; readonly blocked: Blocked }
  /** The reader has pressed the button twice. */
  | { readonly type: 'already-running' }
  | { readonly type: 'start-again' }
  /** `awaitsCommand`: an earlier step is still running, and has to end before `steps`. */
  | {
      readonly type: 'go-on'
      readonly steps: readonly LessonStep[]
      readonly awaitsCommand: boolean
      /** The copies that `steps` make of the reader's files, before they save the lesson's versions. */
      readonly keptFiles: readonly string[]
    }

function unfinishedRun({ world }: History, inputs: readonly Input[], terminal: Run['terminal']): Run | undefined {
  const { shell, pending } = terminalIn(world, terminal)
  if (isIdle(shell) && pending === '') return undefined
  return inputs.findLast((input): input is Run => input.type === 'run' && input.terminal === terminal)
}

/** The files that the reader has dropped on the page, or that a catch-up has left in their places. */
const importedPaths = ({ actions }: History): readonly string[] =>
  actions
    .flatMap(({ fact }) => (fact.type === 'files/imported' ? fact.files : []))
    .flatMap(({ path }) => (path.startsWith(`${OWN_VERSIONS}/`) ? [] : path))

const hasWorkOrImports = (walk: Walk, history: History): boolean =>
  hasOwnWork(walk) || importedPaths(history).length > 0

/** If the steps replace a file that the reader may have written, a copy of it is saved first. */
function goOnKeepingFiles(
  walk: Walk,
  history: History,
  steps: readonly LessonStep[],
  awaitsCommand: boolean,
): Preparation {
  const files = steps.filter((step) => step.type === 'file')
  const copies = unique(files.map(({ name }) => name)).flatMap((name) => {
    const text = nodeAt(history.world, `${HOME}/${name}`)?.text
    const isOfLesson = walk.steps.some((step) => step.type === 'file' && step.name === name && step.text === text)
    // Steps also edit the lesson's files, as with `sed -i`, so a mere difference does not make a file the reader's.
    if (text === undefined || isOfLesson || !hasWorkOrImports(walk, history)) return []
    return { type: 'file', name: `${freeFolder(history.world)}/${name}`, text } as const
  })
  return { type: 'go-on', steps: [...copies, ...steps], awaitsCommand, keptFiles: copies.map(({ name }) => name) }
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

/** The commands and pauses between the step `from` and `target`, with the files that they and `target` need. */
function stepsBetween(walk: Walk, from: number, target: KnownCommand): readonly LessonStep[] {
  const between = walk.steps.flatMap((step, index): readonly LessonStep[] => {
    if (index <= from || index >= target.index || step.type === 'file' || isUnneededSearch(step)) return []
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
    return goOnKeepingFiles(walk, history, stepsBetween(walk, running.index, target), true)
  }
  const losesNothing = !hasWorkOrImports(walk, history) && !unfinishedRun(history, inputs, 'second')
  if (losesNothing && isOffThePath(walk, step)) return { type: 'start-again' }
  return goOnKeepingFiles(walk, history, stepsToGoOn(walk, target, history.world.now), false)
}

/** `start` returns the beginning of the lesson's session. */
export function beginPreparation(
  session: Session,
  preparation: Preparation,
  request: CatchUpRequest,
  start: () => History,
): Session {
  if (preparation.type === 'start-again')
    return beginCatchUp(session, start(), { ...request, hasNoOwnWork: true, precedesCommand: true })
  return preparation.type === 'go-on' ? goOn(session, preparation.steps, preparation.awaitsCommand) : session
}
