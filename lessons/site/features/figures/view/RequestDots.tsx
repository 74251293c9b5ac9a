/** The canvas on which a figure's requests travel. It is redrawn only while it has a dot. */
import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import type { Layout } from '#shared/drawing/layout.ts'
import { labelAreasOf } from '#shared/drawing/links.ts'
import { prefersReducedMotion } from '../../../platform/preferences.ts'
import { SERVICE_ID } from '../board-ids.ts'
import { type Dot, dotsFor, drawDots, isVisibleAt, type Surface } from './request-dots.ts'
import type { ViewProps } from './wording.ts'

const MAX_PIXEL_RATIO = 2

/** Also gives the canvas as many pixels as it has on the screen. */
function surfaceOf(canvas: HTMLCanvasElement): Surface {
  const { clientWidth: width, clientHeight: height } = canvas
  const ratio = Math.min(MAX_PIXEL_RATIO, Math.ceil(devicePixelRatio))
  if (canvas.width !== width * ratio) canvas.width = width * ratio
  if (canvas.height !== height * ratio) canvas.height = height * ratio
  const context = canvas.getContext('2d')!
  context.setTransform(ratio, 0, 0, ratio, 0, 0)
  const style = getComputedStyle(canvas)
  const colours = {
    served: style.getPropertyValue('--accent'),
    failed: style.getPropertyValue('--failing'),
    cross: style.getPropertyValue('--panel'),
  }
  return { context, width, height, colours }
}

export function RequestDots({ figure, frame, layout }: ViewProps & { readonly layout: Layout }): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null)
  const dots = useRef<readonly Dot[]>([])
  useEffect(() => {
    if (!prefersReducedMotion())
      dots.current = [...dots.current, ...dotsFor(figure, layout, frame.requests, performance.now())]
    if (dots.current.length === 0) return
    const element = canvas.current!
    const surface = surfaceOf(element)
    const service = layout.places.get(SERVICE_ID)
    const inFront = [...(service ? [service] : []), ...labelAreasOf(layout)]
    const draw = (): void => {
      const now = performance.now()
      dots.current = dots.current.filter((dot) => isVisibleAt(dot, now))
      drawDots(surface, dots.current, now)
      // Requests pass behind the Service, and behind labels such as `unreachable`.
      for (const { x, y, width, height } of inFront) surface.context.clearRect(x, y, width, height)
      element.toggleAttribute('data-moving', dots.current.length > 0)
      if (dots.current.length > 0) scheduled = requestAnimationFrame(draw)
    }
    let scheduled = requestAnimationFrame(draw)
    return () => cancelAnimationFrame(scheduled)
  }, [frame])
  return <canvas class="live-dots" ref={canvas} />
}
