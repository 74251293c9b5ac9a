/** What the button of an essay's command does: it brings the cluster to that point of the essay, and enters the command. */
import { reportBug } from '../../platform/failures.ts'
import { pageLanguage } from '../../platform/language.ts'
import { onCommandSent, sessionQueries } from '../../session/cluster-worker.ts'
import type { Frame, WorkerCommand } from '../../session/messages.ts'
import { getState, notify, subscribe } from '../../session/state.ts'
import { enterCommand } from '../../session/terminals.ts'
import { runningOrigin } from '../../session/workspace-session.ts'
import { stepsQueries } from './ask.ts'
import { changeGuide } from './guide.ts'
import { beginChange, noteClick, PAGE_STEPS } from './page-steps.ts'
import { STEP_STRINGS } from './strings.ts'
import { loadRecord } from './tab-record.ts'

export interface Press {
  readonly step: number
  readonly command: string
  /** The pause with which the block ends, if this is its last command. The text after the block describes the cluster after it. */
  readonly millisAfter: number
}

/** After these, the reader no longer wants the commands whose buttons they have pressed. The last two open another cluster. */
const cancels = (command: WorkerCommand): boolean =>
  command.type === 'press' ? command.press === 'interrupt' : ['undo', 'seek', 'start', 'open'].includes(command.type)

/** It is aborted by the next cancellation. */
let wanted = new AbortController()

onCommandSent((command) => {
  if (!cancels(command)) return
  wanted.abort()
  wanted = new AbortController()
})

/** Resolves with false if the press is cancelled first. */
function whenFrame(isReady: (frame: Frame) => boolean, signal: AbortSignal): Promise<boolean> {
  return new Promise((resolve) => {
    const check = (): void => {
      const { frame } = getState()
      if (!signal.aborted && frame && !isReady(frame)) return
      stop()
      signal.removeEventListener('abort', check)
      resolve(!signal.aborted && frame !== undefined)
    }
    const stop = subscribe(check)
    signal.addEventListener('abort', check)
    check()
  })
}

const hasCaughtUp = ({ catchUp, settling }: Frame): boolean => catchUp !== 'running' && !settling

/** Lets the pause pass once the command has ended, unless the reader has gone on by then. */
async function waitAfterCommand(millis: number, signal: AbortSignal): Promise<void> {
  await sessionQueries.commandsApplied()
  const { actionCount } = getState()
  const hasEnded = await whenFrame(({ busy }) => !busy, signal)
  if (hasEnded && getState().actionCount === actionCount && hasCaughtUp(getState().frame!))
    await stepsQueries.passTime(millis)
}

async function prepareAndEnter({ step, command, millisAfter }: Press, signal: AbortSignal): Promise<boolean> {
  if (!(await whenFrame(hasCaughtUp, signal)) || !beginChange()) return false
  changeGuide({ blocked: undefined })
  const { preset = '', seed = 0 } = runningOrigin() ?? {}
  const query = { steps: PAGE_STEPS, attention: loadRecord(preset).attention }
  const preparation = await stepsQueries.prepareStep({ preset, seed }, query, step)
  if (preparation.type === 'already-running' || !(await whenFrame(hasCaughtUp, signal))) return false
  // An earlier step may never end in a cluster that the reader has changed, and would take this command as its input.
  const mayBeBlocked = preparation.type === 'blocked' || getState().frame?.busy
  const blocked = mayBeBlocked ? await stepsQueries.blockingCommand() : undefined
  if (blocked) changeGuide({ blocked: { ...blocked, step } })
  if (blocked || signal.aborted || preparation.type === 'blocked') return false
  if (preparation.type === 'go-on' && preparation.keptFiles.length > 0)
    notify(STEP_STRINGS[pageLanguage()].keptFiles(preparation.keptFiles))
  noteClick(step)
  enterCommand(command)
  if (millisAfter > 0) waitAfterCommand(millisAfter, signal).catch(reportBug)
  return true
}

/** Any query makes the cluster's worker load those of the steps. */
export const loadQueries = async (): Promise<unknown> => getState().frame && stepsQueries.blockingCommand()

/** A press waits for the one before it, so that quick presses run in their order. */
let lastPress: Promise<unknown> = Promise.resolve()

/** Resolves with whether the command has been entered. */
export function runStep(press: Press): Promise<boolean> {
  const { signal } = wanted
  const run = (): Promise<boolean> => prepareAndEnter(press, signal)
  const entered = lastPress.then(run, run)
  lastPress = entered
  return entered
}
