/** What a picture asks the cluster's worker. */

import { lazyPart } from '#engine/std/part.ts'
import type { Cluster } from '../../session/worker/session.ts'
import type { PictureName } from './names.ts'
import type { PictureData, PictureOptions, PictureResult } from './picture.ts'

export function picture(
  { viewedWorld, history }: Cluster,
  name: PictureName,
  options: PictureOptions,
): PictureResult<unknown> {
  const { pictureData } = lazyPart<{ readonly pictureData: PictureData<unknown> }>(`pictures/${name}/data`)()
  return pictureData(viewedWorld, history, options)
}
