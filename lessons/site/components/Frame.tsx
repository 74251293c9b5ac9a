import type { Selection } from '../page/connection.ts'
import type { Box } from '../page/map-layout.ts'
import type { Strings } from '../page/strings.ts'

/** The props that all map elements share. */
export interface MapElementProps {
  readonly strings: Strings
  readonly selected: Selection | undefined
}

interface FrameProps {
  readonly box: Box
  readonly radius?: number
  readonly className: string
}

/** A rounded rectangle. */
export const Frame = ({ box, radius = 7, className }: FrameProps) => (
  <rect x={box.x} y={box.y} width={box.width} height={box.height} rx={radius} class={className} />
)
