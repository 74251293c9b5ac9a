/** Loads the components of a picture on demand. */
import type { PictureName } from './names.ts'
import type { PictureView } from './picture.ts'

export const loadPictureView = async (name: PictureName): Promise<PictureView<unknown>> =>
  (await import(`./${name}/view.tsx`)).view
