/** Runs a dump in place of the playground's own cluster, whose session stays saved. */
import type { Observation } from '#engine/cluster/observed/observation.ts'
import { saveBeforeLeaving } from '../../session/clusters.ts'
import { dismissNotice, getState, resetState } from '../../session/state.ts'
import { clearPrompt } from '../../session/terminals.ts'
import {
  leaveWorkspaceSession,
  openWorkspaceSession,
  restart,
  runningWorkspaceSession,
} from '../../session/workspace-session.ts'

/** A function that opens the running workspace again, from its saved session. */
function returnToWorkspace(): () => void {
  const workspace = runningWorkspaceSession()!
  return () => {
    clearPrompt()
    openWorkspaceSession(workspace, undefined)
    dismissNotice()
  }
}

/** No workspace is open while the dump runs, so nothing is saved. It does nothing while an editor has unsaved text, and says so. */
export async function openDump(name: string, observation: Observation): Promise<void> {
  if (!(await saveBeforeLeaving())) return
  const close = getState().dump?.close ?? returnToWorkspace()
  leaveWorkspaceSession()
  resetState({ dump: { name, close }, pane: 'terminal' })
  restart({ type: 'start', origin: { preset: 'dump', seed: 1, observation, parts: ['dump', 'diagnosis'] } })
}
