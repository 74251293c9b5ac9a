/** Loads the components of the picture that a figure shows. */
import { useEffect, useState } from 'preact/hooks'
import { type FigurePictureName, isDiagram, type PictureName } from '../../pictures/names.ts'
import type { PictureView } from '../../pictures/picture.ts'
import { loadPictureView } from '../../pictures/views.ts'
import type { Figure } from '../file/figure.ts'

export interface LoadedPicture {
  readonly view?: PictureView<unknown> | undefined
  readonly error?: string
}

const views = new Map<FigurePictureName, PictureView<unknown>>()

/** The build calls it before it renders a figure, so that the page has the picture. */
export async function loadView(name: FigurePictureName): Promise<PictureView<unknown>> {
  const view: PictureView<unknown> = isDiagram(name)
    ? (await import(`../diagrams/${name}/view.tsx`)).view
    : await loadPictureView(name as PictureName)
  views.set(name, view)
  return view
}

export function usePictureView({ show: { picture } }: Figure): LoadedPicture {
  const [loaded, setLoaded] = useState<LoadedPicture>({ view: picture && views.get(picture.name) })
  useEffect(() => {
    if (!picture || loaded.view) return
    loadView(picture.name).then(
      (view) => setLoaded({ view }),
      (cause) => setLoaded({ error: String(cause) }),
    )
  }, [])
  return loaded
}
