/** Loads the components of the picture that a figure shows. */
import { useEffect, useState } from 'preact/hooks'
import type { PictureView } from '../../pictures/picture.ts'
import { loadedView, loadView } from '../../pictures/views.ts'
import type { Figure } from '../file/figure.ts'

export interface LoadedPicture {
  readonly view?: PictureView<unknown> | undefined
  readonly error?: string
}

export function usePictureView({ show: { picture } }: Figure): LoadedPicture {
  const [loaded, setLoaded] = useState<LoadedPicture>({ view: picture && loadedView(picture.name) })
  useEffect(() => {
    if (!picture || loaded.view) return
    loadView(picture.name).then(
      (view) => setLoaded({ view }),
      (cause) => setLoaded({ error: String(cause) }),
    )
  }, [])
  return loaded
}
