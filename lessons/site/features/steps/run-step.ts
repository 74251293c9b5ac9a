/** What the button of an essay's command does: it brings the cluster to that point of the essay, and enters the command. */
import { pageLanguage } from '../../platform/language.ts'
import { onCommandSent } from '../../session/cluster-worker.ts'
import { runningOrigin } from '../../session/stage.ts'
import { dismissNotice, getState, notify, setFileOffer, subscribe } from '../../session/state.ts'
import { enterCommand } from '../../session/terminals.ts'
import { STRINGS } from '../../ui/strings.ts'
import { stepsQueries } from './ask.ts'
import { changeGuide } from './guide.ts'
import { noteClick, PAGE_STEPS, STEP_ELEMENTS } from './page-steps.ts'
import { loadRecord } from './tab-record.ts'

/** Resolves with false if the reader cancels the catch-up with Undo or Ctrl-C, or opens another cluster. */
function whenCaughtUp(): Promise<boolean> {
  return new Promise((resolve) => {
    const end = (isComplete: boolean): void => {
      for (const stop of subscriptions) stop()
      resolve(isComplete)
    }
    const check = (): void => {
      const { frame } = getState()
      if (frame?.catchUp !== 'running') end(frame !== undefined)
    }
    const subscriptions = [
      subscribe(check),
      onCommandSent(({ type }) => (type === 'undo' || type === 'press') && end(false)),
    ]
    check()
  })
}

async function prepareAndEnter(step: number, command: string): Promise<void> {
  const { preset = '', seed = 0 } = runningOrigin() ?? {}
  const query = { steps: PAGE_STEPS, attention: loadRecord(preset).attention }
  const outcome = await stepsQueries.prepareStep({ preset, seed }, query, step)
  if (typeof outcome === 'object') return changeGuide({ blocked: { ...outcome, step } })
  if (outcome === 'already-running' || !(await whenCaughtUp())) return
  // An earlier step may never end in a cluster that the reader has changed, and would take this command as its input.
  const blocked = getState().frame?.busy ? await stepsQueries.blockingCommand() : undefined
  if (blocked) return changeGuide({ blocked: { ...blocked, step } })
  noteClick(STEP_ELEMENTS[step]!)
  enterCommand(command)
}

/** A press waits for the one before it, so that quick presses run in their order. */
let lastPress: Promise<unknown> = Promise.resolve()

export function runStep(step: number, command: string): Promise<void> {
  const run = async (): Promise<void> => {
    if (getState().frame?.editing !== undefined) return notify(STRINGS[pageLanguage()].closeEditorFirst)
    dismissNotice()
    setFileOffer(undefined)
    changeGuide({ blocked: undefined })
    await prepareAndEnter(step, command)
  }
  const press = lastPress.then(run, run)
  lastPress = press
  return press
}
