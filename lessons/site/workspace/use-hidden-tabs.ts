/** Hides the tabs that a lesson does not need yet, until the reader asks for them or something opens one. */
import { useEffect, useState } from 'preact/hooks'
import type { Pane } from '../session/connection.ts'
import { useUiState } from '../session/use-ui-state.ts'

export interface HiddenTabs {
  readonly hiddenTabs: readonly Pane[]
  readonly showAllTabs: () => void
}

export function useHiddenTabs(laterTabs: readonly Pane[] = []): HiddenTabs {
  const [hidden, setHidden] = useState(laterTabs)
  const upper = useUiState((state) => state.upper)
  const hiddenTabs = hidden.filter((tab) => tab !== upper)
  useEffect(() => setHidden(hiddenTabs), [upper])
  return { hiddenTabs, showAllTabs: () => setHidden([]) }
}
