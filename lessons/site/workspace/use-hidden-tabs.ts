/** Hides the tabs that a lesson does not need yet, until the reader asks for them or something opens one. */
import { useEffect, useState } from 'preact/hooks'
import type { Pane } from '../session/state.ts'
import { useUiState } from '../session/use-ui-state.ts'
import { laterTabs } from './lesson-tabs.ts'

export interface HiddenTabs {
  readonly hiddenTabs: readonly Pane[]
  readonly showAllTabs: () => void
}

export function useHiddenTabs(lesson: number | undefined): HiddenTabs {
  const [hidden, setHidden] = useState(() => laterTabs(lesson))
  const upper = useUiState((state) => state.upper)
  const hiddenTabs = hidden.filter((tab) => tab !== upper)
  useEffect(() => setHidden(hiddenTabs), [upper])
  return { hiddenTabs, showAllTabs: () => setHidden([]) }
}
