/** Runs a command for the learner in the main terminal, where it can be read and undone. */

import { sendCommand, sessionQueries } from '../../session/cluster-worker.ts'
import { getState, subscribe } from '../../session/state.ts'

/** Resolves when the cluster has settled afterwards. A busy terminal is left alone. */
export async function runAndSettle(line: string): Promise<'done' | 'failed' | 'busy'> {
  if (getState().frame?.busy) return 'busy'
  sendCommand({ type: 'enter', lines: [line] })
  sendCommand({ type: 'settle' })
  await sessionQueries.commandsApplied()
  return new Promise((resolve) => {
    const check = () => {
      const { frame } = getState()
      if (frame?.settling) return
      stop()
      resolve(frame && !frame.hasFailed ? 'done' : 'failed')
    }
    const stop = subscribe(check)
    check()
  })
}
