/**
 * Catching up runs steps of the essay as fast as possible. The result is an ordinary session, which is stored and shared like any other.
 *
 * `goOn` runs them in the reader's cluster. `beginCatchUp` starts the lesson's cluster again, so it works whatever the reader has done,
 * and ends anything that was running in the terminals. Searches with `kubefold check` are left out, because they change nothing.
 */
import { applyAction, type History } from '#engine/cluster/history.ts'
import { pendingSearchesOf } from '#engine/cluster/terminal/hosted-search.ts'
import { terminalOf, type World } from '#engine/cluster/world.ts'
import { isIdle } from '#engine/shell/state.ts'
import { onlyLooks } from '../../../session/worker/only-looks.ts'
import {
  applyAction as applyUserAction,
  type CatchUp,
  drainQueuedLines,
  fastForward,
  historyToKeep,
  type Session,
  switchHistory,
  TERMINAL,
  withHistory,
} from '../../../session/worker/session.ts'
import type { CatchUpRequest, LessonStep } from '../model.ts'
import { keptVersionsIn, ownFilesOf } from './own-files.ts'
import { continueStep, factsOf, type RunningStep, runningCommand, startStep } from './play.ts'

interface StepsToRun extends CatchUp {
  readonly remaining: readonly LessonStep[]
  readonly running?: RunningStep | undefined
  /** Set if the cluster has started again: its first world, and the request with all steps of the essay. They tell which files are the reader's own. */
  readonly restart?: { readonly initial: World; readonly request: CatchUpRequest }
}

/** A search takes long and runs in a cluster of its own, so it is needed only if its output is saved. */
export const isUnneededSearch = (step: LessonStep): boolean =>
  step.type === 'command' && step.command.startsWith('kubefold ') && onlyLooks(step.command)

export function beginCatchUp(session: Session, start: History, request: CatchUpRequest): Session {
  const { steps, to, runsStep } = request
  const from = historyToKeep(session)
  const remaining = steps.filter((step, index) => (index < to ? !isUnneededSearch(step) : index === to && runsStep))
  const catchUp = { remaining, from, restart: { initial: start.world, request }, advance: continueCatchUp }
  return { ...switchHistory(session, start), undone: [], catchUp }
}

/** Runs the steps in the present cluster. `awaitsCommand` first lets the command in the terminal end. */
export function goOn(session: Session, steps: readonly LessonStep[], awaitsCommand: boolean): Session {
  // If only time has to pass, it passes as with the button Wait, so that the Map can still tell who did what.
  if (!awaitsCommand && steps.every(({ type }) => type !== 'command')) {
    const millis = steps.reduce((sum, step) => sum + (step.type === 'pause' ? step.millis : 0), 0)
    const saved = steps.flatMap((step) => factsOf(step)).reduce(applyUserAction, session)
    return millis > 0 ? fastForward(saved, millis) : saved
  }
  const { history } = session
  const running = awaitsCommand ? runningCommand(history) : undefined
  const catchUp = { remaining: steps, running, from: history, advance: continueCatchUp }
  return { ...switchHistory(session, history), waiting: session.waiting, undone: [], catchUp }
}

function finish(session: Session, played: History, { from, restart }: StepsToRun): Session {
  if (!restart) return drainQueuedLines({ ...session, catchUp: undefined })
  const { steps, hasNoOwnWork, precedesCommand } = restart.request
  const files = hasNoOwnWork ? keptVersionsIn(from.world) : ownFilesOf(from, [restart.initial, played.world], steps)
  // Even without files, the action marks the point from which Undo jumps back.
  const last = { type: 'files/imported', terminal: TERMINAL, files } as const
  const jumps = [...(session.jumps ?? []), { last, from: () => from, precedesCommand }]
  return drainQueuedLines({ ...withHistory(session, applyAction(played, last)), catchUp: undefined, jumps })
}

/** The clock stands still while the page runs a search. */
const waitsForPage = (world: World): boolean => pendingSearchesOf(terminalOf(world, TERMINAL).shell).length > 0

/** Starts the next step, or goes on with the running one until `shouldYield` returns true. */
export function continueCatchUp(session: Session, shouldYield: () => boolean): Session {
  const catchUp = session.catchUp as StepsToRun
  if (catchUp.running) {
    const [history, running] = continueStep(
      session.history,
      catchUp.running,
      (world) => shouldYield() || waitsForPage(world),
    )
    const next: StepsToRun = { ...catchUp, running }
    return { ...withHistory(session, history), catchUp: next }
  }
  const [step, ...remaining] = catchUp.remaining
  // After a change of the reader's own, a step may never end. It would take the next ones as its input.
  const isStuck = !isIdle(terminalOf(session.history.world, TERMINAL).shell)
  if (!step || isStuck) return finish(session, session.history, catchUp)
  const [history, running] = startStep(session.history, step, session.helpSettings)
  const next: StepsToRun = { ...catchUp, remaining, running }
  return { ...withHistory(session, history), catchUp: next }
}
