/** Runs a dump in place of the playground's own cluster, whose session stays saved. */
import type { Observation } from '#engine/cluster/observed/observation.ts'
import { saveBeforeLeaving } from '../../session/clusters.ts'
import { leaveStage, openStage, restart, runningStage } from '../../session/stage.ts'
import { dismissNotice, getState, resetState } from '../../session/state.ts'
import { clearPrompt } from '../../session/terminals.ts'

/** A function that opens the running stage again, from its saved session. */
function returnToStage(): () => void {
  const stage = runningStage()!
  return () => {
    clearPrompt()
    openStage(stage, undefined)
    dismissNotice()
  }
}

/** No stage is open while the dump runs, so nothing is saved. It does nothing while an editor has unsaved text, and says so. */
export async function openDump(name: string, observation: Observation): Promise<void> {
  if (!(await saveBeforeLeaving())) return
  const close = getState().dump?.close ?? returnToStage()
  leaveStage()
  resetState({ dump: { name, close }, pane: 'terminal' })
  restart({ type: 'start', origin: { preset: 'dump', seed: 1, observation, parts: ['dump', 'diagnosis'] } })
}
