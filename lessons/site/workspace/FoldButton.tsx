/** Folds the pane above the terminal to its tabs, or unfolds it. */
import type { JSX } from 'preact'
import { foldUpperPane } from '../session/panes.ts'
import { useUiState } from '../session/use-ui-state.ts'
import { ICONS } from '../ui/icons.tsx'
import type { Strings } from '../ui/strings.ts'

export function FoldButton({
  isFolded,
  strings,
}: {
  readonly isFolded: boolean
  readonly strings: Strings
}): JSX.Element {
  const isEditing = useUiState((state) => state.frame?.editing !== undefined)
  return (
    <button
      type="button"
      class="fold"
      title={strings.foldPane}
      aria-label={strings.foldPane}
      aria-expanded={!isFolded}
      disabled={isEditing}
      onClick={() => foldUpperPane(!isFolded)}
    >
      {ICONS.fold}
    </button>
  )
}
