/** Loads the components of a picture on demand. */
import { PICTURE_NAMES, type PictureName } from './names.ts'
import type { PictureView } from './picture.ts'

const MODULES = import.meta.glob<{ readonly view: PictureView<unknown> }>('./*/view.tsx')

export const AVAILABLE_PICTURES = PICTURE_NAMES.filter((name) => `./${name}/view.tsx` in MODULES)

const loaded = new Map<PictureName, PictureView<unknown>>()

export async function loadView(name: PictureName): Promise<PictureView<unknown>> {
  const { view } = await MODULES[`./${name}/view.tsx`]!()
  loaded.set(name, view)
  return view
}

export const loadedView = (name: PictureName): PictureView<unknown> | undefined => loaded.get(name)
