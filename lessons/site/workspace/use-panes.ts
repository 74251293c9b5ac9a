/** Decides which panes a page offers, and which of them have a tab. The others are in the menu. */
import { useRef } from 'preact/hooks'
import { PANES, type PaneEntry } from '../features/panes.ts'
import { useCluster } from '../session/clusters.ts'
import { isAssessment, type PageKind } from '../session/page-kind.ts'
import type { Pane } from '../session/state.ts'
import { useUiState } from '../session/use-ui-state.ts'
import type { WorkspaceProps } from './workspace-props.ts'

export function useOfferedPanes(kind: PageKind): readonly PaneEntry[] {
  // A text, because a new list would render the workspace again for each frame.
  const applicable = useUiState((state) =>
    PANES.flatMap(({ name, applies }) => ((state.dump ? name === 'map' : (applies?.(state) ?? true)) ? name : [])).join(
      ' ',
    ),
  ).split(' ')
  if (kind === 'strict-exam') return PANES.filter(({ name }) => name === 'files')
  return PANES.filter(
    ({ name, isHiddenInAssessments }) => applicable.includes(name) && !(isHiddenInAssessments && isAssessment(kind)),
  )
}

/** Besides the page's own tabs, the pane that was last opened from elsewhere has one. Tasks need the Files tab. */
export function useTabs({ kind, tabs = [], picture, etcd }: WorkspaceProps, isPhone: boolean): readonly PaneEntry[] {
  const isEssay = useCluster() === 'lesson' && kind === 'lesson'
  const own = ['map', ...tabs, isEssay ? picture && 'pictures' : 'files', etcd && 'members']
  const upper = useUiState((state) => state.upper)
  const lastOpened = useRef<Pane>()
  if (!own.includes(upper)) lastOpened.current = upper
  const showsAll = kind === 'playground' && !isPhone
  return useOfferedPanes(kind).filter(({ name }) => showsAll || own.includes(name) || name === lastOpened.current)
}
