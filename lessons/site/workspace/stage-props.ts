/** What a page tells its workspace. */
import type { MapSettings } from '../features/map/MapPane.tsx'
import type { PictureName } from '../features/pictures/names.ts'
import type { StageOrigin } from '../session/messages.ts'
import type { PaneProps } from '../session/pane-props.ts'

export interface StageProps extends Omit<PaneProps, 'strings'>, MapSettings {
  /** The second cluster of a lesson. */
  readonly exercise?: StageOrigin | undefined
  /** The label of the narrow layout's tab for the page's text, if that is not a lesson. */
  readonly textTab?: string
  /** The panes that the page teaches, which have a tab from the start. */
  readonly tabs?: readonly string[] | undefined
  /** The lesson has the Pictures tab, which opens with this picture. */
  readonly picture?: PictureName | undefined
  /** The stage opens with the upper pane folded away. */
  readonly folded?: boolean | undefined
  /** The lesson builds the Tea Shop. */
  readonly shop?: boolean | undefined
  /** The stage opens with the etcd members. */
  readonly etcd?: boolean | undefined
}

export type SectionProps = StageProps & Pick<PaneProps, 'strings'>
