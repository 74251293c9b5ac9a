/** Loads the code for searches once the terminal's session has one. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { lastSession } from '../../session/recording.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { STRINGS } from '../../ui/strings.ts'
import { endSearch, failureOutput, pendingSearchId } from './pending.ts'
import type { TerminalSearchProps } from './TerminalSearch.tsx'

export function LazyTerminalSearch(props: TerminalSearchProps): JSX.Element | null {
  const pending = useUiState(pendingSearchId)
  const hasEnded = useUiState(
    ({ actionCount }) => actionCount > 0 && !!lastSession()?.actions.some(({ fact }) => fact.type === 'search/ended'),
  )
  const hasActions = useUiState(({ actionCount }) => actionCount > 0)
  const isNeeded = pending !== undefined || hasEnded
  const [module, setModule] = useState<typeof import('./TerminalSearch.tsx')>()
  useEffect(() => {
    const fail = (): void => endSearch(pending, failureOutput(STRINGS[props.language].paneNotLoaded))
    if (isNeeded) import('./TerminalSearch.tsx').then(setModule, fail)
  }, [pending, isNeeded])
  // It stays after Ctrl-C, which records no result, until the session starts over.
  return module && hasActions ? <module.TerminalSearch {...props} /> : null
}
