/** The icon of a kind of object, in the current text colour. It is decoration: text beside it must name the kind. */
import type { JSX } from 'preact'
import { iconOf } from '#shared/kind-shapes.ts'

interface KindProps {
  /** A kind or its resource as in the API, or one of `Client`, `Container` and `ControlPlane`. An unknown kind is a diamond. */
  readonly kind: string
}

interface GlyphProps extends KindProps {
  /** The top left corner. */
  readonly x: number
  readonly y: number
  /** The width and the height. */
  readonly size: number
}

const pathsOf = (kind: string): readonly JSX.Element[] => iconOf(kind).map((d) => <path key={d} d={d} />)

/** For HTML. It is as high as the text around it. */
export const KindIcon = ({ kind }: KindProps): JSX.Element => (
  <svg class="kind-icon" viewBox="0 0 16 16" aria-hidden="true">
    {pathsOf(kind)}
  </svg>
)

/** For the inside of an SVG. */
export const KindGlyph = ({ kind, x, y, size }: GlyphProps): JSX.Element => (
  <g class="kind-icon" transform={`translate(${x} ${y}) scale(${size / 16})`}>
    {pathsOf(kind)}
  </g>
)
