/** Draws the wires along their routes. The labels of the cards say the same in words. */
import type { JSX } from 'preact'
import { useContext } from 'preact/hooks'
import type { Wire } from './graph.ts'
import type { Route } from './layout/drawing.ts'
import { colourStyle, HighlightContext, MapContext } from './parts.tsx'

const ARROW_LENGTH = 7

function Line({ wire, route: { points, isVertical } }: { readonly wire: Wire; readonly route: Route }): JSX.Element {
  // A vertical wire is drawn as a horizontal one, and mirrored.
  const all = points.map(({ x, y }) => (isVertical ? { x: y, y: x } : { x, y }))
  const tip = all.at(-1)!
  const back = ARROW_LENGTH * Math.sign(all[0]!.x - tip.x)
  const line = all.map(({ x, y }) => ({ x: Math.abs(x - tip.x) < ARROW_LENGTH ? tip.x + back : x, y }))
  const curves = line.map(({ x, y }, at) => {
    const from = line[at - 1]
    return from ? `C${(from.x + x) / 2} ${from.y} ${(from.x + x) / 2} ${y} ${x} ${y}` : `M${x} ${y}`
  })
  const [one, other] = line.slice(line.length / 2 - 1)
  return (
    <g transform={isVertical ? 'matrix(0 1 1 0 0 0)' : undefined}>
      <path d={curves.join('')} class="line" />
      {wire.isFlowing && <path d={curves.join('')} class="flow" />}
      <path d={`M${tip.x} ${tip.y}l${back} -4v8z`} class="arrowhead" />
      {wire.state === 'failing' && (
        <g transform={`translate(${(one!.x + other!.x) / 2} ${(one!.y + other!.y) / 2})`} class="break">
          <circle r={6} />
          <path d="M-2.5 -2.5l5 5m0 -5l-5 5" />
        </g>
      )}
    </g>
  )
}

interface WiresProps {
  readonly wires: readonly Wire[]
  readonly routes: readonly Route[]
}

export function Wires({ wires, routes }: WiresProps): JSX.Element {
  const { colours } = useContext(MapContext)
  const { related } = useContext(HighlightContext)
  const hasPath = wires.some((wire) => related.has(wire))
  return (
    <svg class="wires" aria-hidden="true">
      {wires.map((wire) => {
        const route = routes.find(({ from, to }) => from === wire.from && to === wire.to)
        return (
          <g
            key={`${wire.from} ${wire.to}`}
            class={`wire ${wire.type} is-${wire.state}${hasPath ? (related.has(wire) ? ' selected' : ' dimmed') : ''}`}
            style={colourStyle(colours.get(wire.from))}
          >
            {route && <Line wire={wire} route={route} />}
          </g>
        )
      })}
    </svg>
  )
}
