/** The picture in the Pictures tab. */
import { showPane, showUpperPane } from '../../session/panes.ts'
import { clusterState } from '../../session/state.ts'
import type { PictureName } from './names.ts'
import type { PictureOptions } from './picture.ts'

interface ShownPicture {
  readonly name: PictureName
  /** The default is those of the lesson's first inline picture. */
  readonly options?: PictureOptions
}

export const shownPicture = clusterState<ShownPicture>()

export function showPicture(picture: ShownPicture): void {
  shownPicture.value = picture
  showUpperPane('pictures')
  showPane('pictures')
}
