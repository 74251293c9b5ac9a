/** The `kubefold` command for which a terminal waits. */
import type { SearchCommandOutput } from '#engine/check/terminal/search-command.ts'
import { sendCommand } from '../../session/cluster-worker.ts'
import { getState, type UiState } from '../../session/state.ts'

/** Each frame has a new copy of the command, so its text identifies it. */
export const pendingSearchId = ({ frame }: UiState): string | undefined => frame?.search && JSON.stringify(frame.search)

/** It does nothing if that command has been interrupted meanwhile. */
export function endSearch(id: string | undefined, output: SearchCommandOutput): void {
  const search = getState().frame?.search
  if (!search || id !== pendingSearchId(getState())) return
  sendCommand({
    type: 'inject',
    fact: { type: 'search/ended', terminal: search.terminal, task: search.task, ...output },
  })
}

/** The installed command has the same exit code for an internal error. */
export const failureOutput = (reason: string): SearchCommandOutput => ({
  out: '',
  err: `kubefold: ${reason}\n`,
  code: 3,
})
