/** Loads the components of a picture on demand. */
import { type FigurePictureName, PICTURE_NAMES } from './names.ts'
import type { PictureView } from './picture.ts'

const MODULES = import.meta.glob<{ readonly view: PictureView<unknown> }>('./*/view.tsx')

export const AVAILABLE_PICTURES = PICTURE_NAMES.filter((name) => `./${name}/view.tsx` in MODULES)

const loaded = new Map<FigurePictureName, PictureView<unknown>>()

export async function loadView(name: FigurePictureName): Promise<PictureView<unknown>> {
  const { view } = await MODULES[`./${name}/view.tsx`]!()
  loaded.set(name, view)
  return view
}

export const loadedView = (name: FigurePictureName): PictureView<unknown> | undefined => loaded.get(name)
