/** The geometry of the live cluster. `x` is a percentage of the width and `y` is in pixels, so nothing is measured. */
import type { DemoFrame, DemoPod } from './protocol.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

/** `x` is the middle and `y` is the top. */
export interface PlacedPod extends Point {
  readonly pod: DemoPod
  readonly width: number
}

export const BOARD_HEIGHT = 344
export const CLIENT: Point = { x: 50, y: 26 }
export const SERVICE: Point = { x: 50, y: 112 }
export const NODE_TOP = 172
export const NODE_WIDTH = 32

const POD_HEIGHT = 56
const POD_GAP = 6
const MAX_POD_WIDTH = 25

export const nodeMiddle = (index: number): number => NODE_WIDTH / 2 + (index * (100 - NODE_WIDTH)) / 2

/** The Pods of a node take at most two rows. They stay in the order of their names, so that none moves in the DOM. */
export function placePods({ nodes, pods }: DemoFrame): readonly PlacedPod[] {
  const placed = nodes.flatMap(({ name }, nodeIndex) => {
    const own = pods.filter(({ node }) => node === name)
    const columns = own.length <= 2 ? own.length : Math.ceil(own.length / 2)
    const pitch = (NODE_WIDTH - 1) / columns
    return own.map((pod, index) => {
      const row = Math.floor(index / columns)
      const inRow = Math.min(columns, own.length - row * columns)
      return {
        pod,
        x: nodeMiddle(nodeIndex) + ((index % columns) - (inRow - 1) / 2) * pitch,
        y: NODE_TOP + 8 + (own.length > columns ? row : 0.5) * (POD_HEIGHT + POD_GAP),
        width: Math.min(pitch - 1, MAX_POD_WIDTH),
      }
    })
  })
  return placed.sort((a, b) => (a.pod.name < b.pod.name ? -1 : 1))
}

const CURVE_STEPS = 24

/** The points of the curve from the Service down to the edge of a Pod's node. */
export const curveTo = ({ x }: Point): readonly Point[] =>
  Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const t = step / CURVE_STEPS
    return {
      x: SERVICE.x + (x - SERVICE.x) * t * t * (3 - 2 * t),
      y: SERVICE.y + (NODE_TOP - SERVICE.y) * t * (1.5 - 1.5 * t + t * t),
    }
  })
