/**
 * The panes above the terminal, in the order of their tabs. Each is downloaded when it is first shown. A pane asks the cluster's worker
 * through the `queries.ts` of its folder, which needs no entry anywhere.
 */
import type { ComponentType } from 'preact'
import type { Language } from '../platform/language.ts'
import type { PaneProps } from '../session/pane-props.ts'
import type { Pane, UiState } from '../session/state.ts'
import { lazyComponent } from '../ui/lazy-component.tsx'
import { STRINGS, type StringKey } from '../ui/strings.ts'
import { MapPane } from './map/MapPane.tsx'

type Label = Readonly<Record<Language, string>>

/** A label that other parts of the page use too. */
const commonLabel = (key: StringKey): Label => ({ en: STRINGS.en[key], 'zh-cn': STRINGS['zh-cn'][key] })

export interface PaneEntry {
  readonly name: Pane
  readonly label: Label
  readonly View: ComponentType<PaneProps>
  readonly isHiddenInAssessments?: boolean
  /** Whether the running cluster has something to show in it. By default, every cluster has. */
  readonly applies?: (state: UiState) => boolean
}

export const PANES: readonly PaneEntry[] = [
  { name: 'map', label: commonLabel('map'), View: MapPane },
  {
    name: 'browser',
    label: { en: 'Browser', 'zh-cn': '浏览器' },
    View: lazyComponent<PaneProps>(async () => (await import('./browser/BrowserPane.tsx')).BrowserPane),
  },
  {
    name: 'pictures',
    label: { en: 'Pictures', 'zh-cn': '图示' },
    View: lazyComponent<PaneProps>(async () => (await import('./pictures/PicturesPane.tsx')).PicturesPane),
    isHiddenInAssessments: true,
  },
  {
    name: 'members',
    label: commonLabel('members'),
    View: lazyComponent<PaneProps>(async () => (await import('./members/EtcdPane.tsx')).EtcdPane),
    applies: ({ scene }) => scene?.members !== undefined,
  },
  {
    name: 'table',
    label: commonLabel('table'),
    View: lazyComponent<PaneProps>(async () => (await import('./table/ClusterTables.tsx')).ClusterTables),
  },
  {
    name: 'files',
    label: commonLabel('files'),
    View: lazyComponent<PaneProps>(async () => (await import('./files/FilesPane.tsx')).FilesPane),
  },
  {
    name: 'log',
    label: commonLabel('log'),
    View: lazyComponent<PaneProps>(async () => (await import('./log/LogPane.tsx')).LogPane),
  },
  {
    name: 'invariants',
    label: { en: 'Invariants', 'zh-cn': '不变量' },
    View: lazyComponent<PaneProps>(async () => (await import('./invariants/InvariantsPane.tsx')).InvariantsPane),
    isHiddenInAssessments: true,
  },
]
