/**
 * Draws each request as a dot that travels from its client through the Service to a Pod, where it succeeds or fails.
 * All dots share one canvas: an element for each would make the browser restyle and regroup its layers in every frame.
 */

import type { Layout } from '#shared/drawing/layout.ts'
import { type Point, wayBetween } from '#shared/drawing/routes.ts'
import { clientId, SERVICE_ID } from '../board-ids.ts'
import type { Figure } from '../file/figure.ts'
import type { FrameRequest } from '../protocol.ts'

const TRAVEL_MILLIS = 600
const FADE_MILLIS = 400
const DOT_RADIUS = 4
const CROSS_RADIUS = 9

export interface Dot {
  readonly route: readonly Point[]
  /** As `performance.now()` gives it. */
  readonly arrivesAt: number
  readonly hasFailed: boolean
}

/** A canvas, with its size in CSS pixels and the colours of the theme. */
export interface Surface {
  readonly context: CanvasRenderingContext2D
  readonly width: number
  readonly height: number
  readonly colours: { readonly served: string; readonly failed: string; readonly cross: string }
}

function routeOf(figure: Figure, layout: Layout, request: FrameRequest): readonly Point[] {
  const via = figure.clients[request.client]!.service ? [SERVICE_ID] : []
  const stops = [clientId(request.client), ...via, request.target ?? ''].map((id) => layout.places.get(id))
  return stops.slice(1).flatMap((stop, index) => wayBetween(layout, stops[index]!, stop).points)
}

/** A request that was aborted has already travelled. */
export const dotsFor = (
  figure: Figure,
  layout: Layout,
  requests: readonly FrameRequest[],
  now: number,
): readonly Dot[] =>
  requests
    .filter(({ outcome }) => outcome !== 'completed')
    .map((request) => ({
      route: routeOf(figure, layout, request),
      arrivesAt: request.outcome === 'aborted' ? now : now + TRAVEL_MILLIS,
      hasFailed: request.outcome === 'failed' || request.outcome === 'aborted',
    }))

export const isVisibleAt = ({ arrivesAt }: Dot, now: number): boolean => now < arrivesAt + FADE_MILLIS

/** The point after this share of the route's length. */
function pointAlong(points: readonly Point[], share: number): Point {
  const lengths = points.slice(1).map(({ x, y }, index) => Math.hypot(x - points[index]!.x, y - points[index]!.y))
  let remaining = share * lengths.reduce((sum, length) => sum + length, 0)
  for (const [index, length] of lengths.entries()) {
    const from = points[index]!
    const to = points[index + 1]!
    const part = remaining / length
    if (part < 1) return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part }
    remaining -= length
  }
  return points.at(-1)!
}

function fillCircle(context: CanvasRenderingContext2D, { x, y }: Point, radius: number): void {
  context.beginPath()
  context.arc(x, y, radius, 0, 2 * Math.PI)
  context.fill()
}

function drawCross({ context, colours }: Surface, { x, y }: Point): void {
  const arm = CROSS_RADIUS / 3
  fillCircle(context, { x, y }, CROSS_RADIUS)
  context.beginPath()
  for (const side of [-arm, arm]) {
    context.moveTo(x - side, y - arm)
    context.lineTo(x + side, y + arm)
  }
  context.strokeStyle = colours.cross
  context.lineWidth = 2
  context.stroke()
}

export function drawDots(surface: Surface, dots: readonly Dot[], now: number): void {
  const { context, width, height, colours } = surface
  context.clearRect(0, 0, width, height)
  // Dots that have arrived are drawn last, so that none in flight covers a cross.
  for (const { route, arrivesAt, hasFailed } of dots.toSorted(
    (a, b) => Number(a.arrivesAt <= now) - Number(b.arrivesAt <= now),
  )) {
    const faded = Math.max(0, now - arrivesAt) / FADE_MILLIS
    const { x, y } = pointAlong(route, 1 - (arrivesAt - now) / TRAVEL_MILLIS)
    context.fillStyle = hasFailed ? colours.failed : colours.served
    context.globalAlpha = 1 - faded
    if (hasFailed && arrivesAt <= now) drawCross(surface, { x, y: y - CROSS_RADIUS + 2 })
    else fillCircle(context, { x, y }, DOT_RADIUS * (1 + faded))
  }
}
