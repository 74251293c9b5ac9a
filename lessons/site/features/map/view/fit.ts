/**
 * Chooses the most detailed drawing that fits the map's pane.
 *
 * When room is short, the map leaves out the status of ready Pods, and only names healthy workloads that
 * stand alone in other namespaces. Next it takes some of the terminal's height and draws Pods as tiles, and in the end
 * it scrolls.
 */
import { sum } from '#engine/std/lists.ts'
import { layoutOf } from '../../../../shared/drawing/layout.ts'
import type { Drawing } from '../../../../shared/drawing/model.ts'
import type { MapView } from '../MapPane.tsx'
import { podsOf, type Workload } from '../model.ts'
import { drawingByApplication } from './by-application.ts'
import { drawingByNode } from './by-node.ts'
import type { MapContext } from './context.ts'
import { withoutQuietNetwork } from './simplify.ts'
import { tidied } from './tidy.ts'

export interface Room {
  readonly width: number
  readonly height: number
}

/** From the best to the most compact. Below the last zoom, text is hard to read, and the pane scrolls instead. */
const SIZES = [
  { detail: 'full', zoom: 1, columnWidth: 200 },
  { detail: 'full', zoom: 1, columnWidth: 150 },
  { detail: 'brief', zoom: 1, columnWidth: 150 },
  { detail: 'brief', zoom: 0.85, columnWidth: 180 },
  { detail: 'brief', zoom: 0.85, columnWidth: 130 },
  { detail: 'tiles', zoom: 1, columnWidth: 150 },
  { detail: 'tiles', zoom: 0.85, columnWidth: 130 },
] as const

const PLANS = SIZES.flatMap((size) => [false, true].map((isFlat) => ({ ...size, isFlat })))

/** More Pods than these are always tiles. */
const MAX_NAMED_PODS = 60
const STRIP_HEIGHT = 170

/** Pods that are still to come count too, so that the drawing does not name them first and then turn them into tiles. A Job runs only a few at a time. */
const expectedPods = (workload: Workload): number =>
  Math.max(podsOf(workload).length, workload.kind === 'Job' ? 0 : workload.desired)

export interface FittedDrawing {
  readonly drawing: Drawing
  readonly zoom: number
  /** On the screen. */
  readonly height: number
  /** The index of its plan. */
  readonly plan: number
  /** It is too high, or has left out objects or the names of Pods. */
  readonly isCramped: boolean
}

/** @param firstPlan Better plans are not tried. */
export function fittedDrawing(whole: MapContext, view: MapView, room: Room, firstPlan = 0): FittedDrawing {
  const isStrip = room.height < STRIP_HEIGHT
  const context = isStrip ? { ...whole, ...withoutQuietNetwork(whole), isStrip, showsControlPlane: false } : whole
  // The nodes are all that there is to see in an empty cluster.
  const draw = view === 'nodes' || context.cards.length === 0 ? drawingByNode : drawingByApplication
  const tried: FittedDrawing[] = []
  const isCrowded = sum(context.workloads.map(expectedPods)) > MAX_NAMED_PODS
  for (const [plan, { detail, zoom, columnWidth, isFlat }] of PLANS.entries()) {
    if (plan < firstPlan || (isCrowded && detail !== 'tiles')) continue
    const width = room.width / zoom
    const columns = Math.max(1, Math.floor(width / columnWidth))
    const drawing = tidied(draw({ ...context, detail }, { width, columns, isFlat }), width)
    const height = layoutOf(drawing, width).height * zoom
    if (height <= room.height) return { drawing, zoom, height, plan, isCramped: isStrip || detail === 'tiles' }
    tried.push({ drawing, zoom, height, plan, isCramped: true })
  }
  return tried.sort((a, b) => a.height - b.height)[0]!
}
