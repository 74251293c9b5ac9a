/** What a page tells its workspace. */
import type { MapSettings } from '../features/map/MapPane.tsx'
import type { PictureName } from '../features/pictures/names.ts'
import type { ClusterOrigin } from '../session/messages.ts'
import type { PaneProps } from '../session/pane-props.ts'

export interface WorkspaceProps extends Omit<PaneProps, 'strings'>, MapSettings {
  /** The second cluster of a lesson. */
  readonly exercise?: ClusterOrigin | undefined
  /** The label of the narrow layout's tab for the page's text, if that is not a lesson. */
  readonly textTab?: string
  /** The panes that the page teaches, which have a tab from the start. */
  readonly tabs?: readonly string[] | undefined
  /** The lesson has the Pictures tab, which opens with this picture. */
  readonly picture?: PictureName | undefined
  /** The workspace opens with the upper pane folded away. */
  readonly folded?: boolean | undefined
  /** The lesson builds the Tea Shop. */
  readonly shop?: boolean | undefined
  /** The workspace opens with the etcd members. */
  readonly etcd?: boolean | undefined
}

export type SectionProps = WorkspaceProps & Pick<PaneProps, 'strings'>
