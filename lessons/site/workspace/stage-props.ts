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
  /** The lesson that the reader has reached. The tabs that only later lessons need are behind a button. */
  readonly lesson?: number | undefined
  /** The picture that the stage opens with. */
  readonly picture?: PictureName | undefined
  /** The stage opens with the upper pane folded to its tabs. */
  readonly folded?: boolean | undefined
  /** The lesson builds the Tea Shop. */
  readonly shop?: boolean | undefined
  /** The stage opens with the etcd members. */
  readonly etcd?: boolean | undefined
}
