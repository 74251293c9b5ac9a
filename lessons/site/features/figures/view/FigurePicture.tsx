/** Shows the picture of a figure's cluster, as a graphic or as text. */
import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { ActListProps } from '#shared/drawing/acts/act-list.ts'
import { drawnActor } from '#shared/drawing/acts/drawn-actors.ts'
import type { Language } from '../../../platform/language.ts'
import { Actors } from '../../pictures/Actors.tsx'
import type { PictureView } from '../../pictures/picture.ts'
import type { Frame } from '../protocol.ts'

export interface FigurePictureProps {
  readonly frame: Frame
  readonly language: Language
  /** Undefined until its code has loaded. */
  readonly view: PictureView<unknown> | undefined
  /** The figure's actors, unless its board draws them. */
  readonly cast?: ActListProps | undefined
  readonly asText?: boolean
  readonly minHeight?: number | undefined
}

/** The width of a figure's content in a lesson, for the frame that is rendered when the site is built. */
const USUAL_WIDTH = 572

/** Only the figure's own controls change the options. */
const ignore = (): void => undefined

/** While it hydrates, Preact leaves the children of such an element alone, so the built frame stays in view. */
const BUILT_FRAME = { dangerouslySetInnerHTML: { __html: '' } }

function Content({ frame, language, view, cast, asText, width }: FigurePictureProps & { readonly width: number }) {
  if (!view || !frame.picture) return <div key="built" {...BUILT_FRAME} />
  const { data, options, stage } = frame.picture
  const Body = asText ? view.Text : view.Graphic
  const actors = cast && !view.placesActors ? cast.actors.map((shown) => drawnActor(cast.context, shown).box) : []
  return (
    <div key="live">
      {actors.length > 0 && <Actors actors={actors} language={language} width={width} />}
      {data === undefined ? (
        <p class="picture-empty">{view.empty?.[language]}</p>
      ) : (
        <Body
          data={data}
          language={language}
          options={options}
          setOptions={ignore}
          width={width}
          stage={stage}
          cast={cast}
        />
      )}
    </div>
  )
}

/** It never shrinks at one width, so the controls below do not move up under the reader's finger. */
export function FigurePicture(props: FigurePictureProps): JSX.Element {
  const element = useRef<HTMLDivElement>(null)
  const [size, setSize] = useState({ width: USUAL_WIDTH, tallest: 0 })
  useLayoutEffect(() => {
    let request = 0
    const measure = (): void => {
      const { clientWidth: width, firstElementChild } = element.current!
      if (width === 0) return
      const height = firstElementChild!.clientHeight
      setSize((last) => {
        if (last.width !== width) return { width, tallest: 0 }
        return height > last.tallest ? { width, tallest: height } : last
      })
    }
    // A change of size within the observer's callback would be reported as an error.
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(request)
      request = requestAnimationFrame(measure)
    })
    observer.observe(element.current!)
    measure()
    return () => {
      observer.disconnect()
      cancelAnimationFrame(request)
    }
  }, [])
  return (
    <div class="picture live-picture" ref={element} style={{ minHeight: Math.max(props.minHeight ?? 0, size.tallest) }}>
      <Content {...props} width={size.width} />
    </div>
  )
}
