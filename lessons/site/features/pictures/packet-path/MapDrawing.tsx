/** Draws the nodes of a figure with their Pods and one device each, and the packet that moves between them. */

import { outlineOf } from '#shared/kind-shapes.ts'
import { KindGlyph } from '../../../ui/cluster/KindIcon.tsx'
import { idOf, type Moment, type Place, receiversOf, showsTunnel } from './journey.ts'
import { connects, endsOf, layoutOf, type Point, restingPointsOf, type Station, type Wire } from './map-layout.ts'
import type { NetworkMap } from './network-map.ts'
import type { PacketStrings } from './strings.ts'

interface DrawingProps {
  readonly map: NetworkMap
  readonly stage: number
  readonly strings: PacketStrings
}

interface Label {
  readonly title: string
  readonly detail?: string | undefined
  readonly shape: string
  /** The kind whose outline it has. */
  readonly kind?: string
}

function deviceLabel({ node }: Station, { map, strings: { map: words } }: DrawingProps): Label {
  if (map.focus === 'rules')
    return { title: words.rules, detail: words.inKernel, shape: 'shape-service', kind: 'Service' }
  if (!showsTunnel(map.focus)) return { title: node!.bridge, detail: words.bridge, shape: 'packet-device' }
  if (!node!.tunnel) return { title: words.noTunnel, shape: 'packet-device is-unused' }
  return { title: node!.tunnel, detail: words.tunnel, shape: 'packet-device is-tunnel' }
}

function labelOf(station: Station, props: DrawingProps): Label {
  const { map, stage, strings } = props
  const { place, node } = station
  switch (place.kind) {
    case 'pod': {
      const { address, port } = node!.pods.find(({ name }) => name === place.name)!
      const isCounted = map.connections > 1 && idOf(place) !== idOf(map.moments[0]!.place)
      const count = receiversOf(map.moments, stage).filter((name) => name === place.name).length
      const endpoint = port ? `${address}:${port}` : address
      return {
        title: place.name,
        detail: isCounted ? strings.map.received(count) : endpoint,
        shape: 'shape-pod',
        kind: 'Pod',
      }
    }
    case 'device':
      return deviceLabel(station, props)
    case 'process': {
      const isUsed = map.moments.some((moment) => idOf(moment.place) === idOf(place))
      return {
        title: 'flanneld',
        detail: strings.map.process,
        shape: `packet-device ${isUsed ? 'is-tunnel' : 'is-unused'}`,
      }
    }
    case 'host':
      return { title: strings.map.host, detail: node!.address, shape: 'packet-device' }
    case 'network':
      return { title: strings.network, shape: 'packet-device' }
    case 'outside':
      return { title: strings.client, detail: map.outside, shape: 'packet-device' }
  }
}

function StationBox({ station, ...props }: DrawingProps & { readonly station: Station }) {
  const { x, y, width, height, place, headroom = 0 } = station
  const { title, detail, shape, kind = '' } = labelOf(station, props)
  const moment = props.map.moments[props.stage]!
  const isCurrent = idOf(moment.place) === idOf(place)
  const classes = ['packet-station', isCurrent && 'is-current', isCurrent && moment.event === 'stopped' && 'is-stopped']
  return (
    <g class={classes.filter(Boolean).join(' ')} transform={`translate(${x} ${y})`}>
      <path class={shape} d={outlineOf(kind, { x: 0, y: -headroom, width, height: height + headroom })} />
      <text class="shape-name" x={width / 2} y={detail ? 18 : height / 2 + 5}>
        {title}
      </text>
      <text class="packet-station-detail" x={width / 2} y={30}>
        {detail}
      </text>
    </g>
  )
}

/** The places that the packet has visited since its sender sent it. */
function trailOf(moments: readonly Moment[], stage: number): readonly Place[] {
  const played = moments.slice(0, stage + 1)
  const places = played.slice(played.findLastIndex(({ event }) => event === 'sent')).map(({ place }) => place)
  return places.filter((place, index) => index === 0 || idOf(place) !== idOf(places[index - 1]!))
}

/** Where the packet's last move began and ended. Before its first move, it waits at the sender's wire. */
function lastMoveOf(wires: readonly Wire[], trail: readonly Place[]): readonly [Point, Point] | undefined {
  const here = trail.at(-1)!
  const before = trail.at(-2)
  const wire = wires.find((one) => (before ? connects(one, before, here) : idOf(one.from.place) === idOf(here)))
  if (!wire) return undefined
  const [start, end] = restingPointsOf(wire)
  if (!before) return [start, start]
  return idOf(wire.to.place) === idOf(here) ? [start, end] : [end, start]
}

function Marker({ move: [from, to], moment }: { readonly move: readonly [Point, Point]; readonly moment: Moment }) {
  const style = { '--from': `${from.x - to.x}px ${from.y - to.y}px` }
  return (
    <g transform={`translate(${to.x} ${to.y})`}>
      <g class="packet-token" style={style}>
        {moment.tunnel && <rect class="is-outer" x={-15} y={-8} width={30} height={16} rx={4} />}
        {moment.event === 'stopped' ? (
          <>
            <circle r={8} />
            <path d="M-3 -3L3 3M3 -3L-3 3" />
          </>
        ) : (
          <rect x={-9} y={-5} width={18} height={10} rx={3} />
        )}
      </g>
    </g>
  )
}

function WireLine({
  wire,
  trail,
  label,
}: {
  readonly wire: Wire
  readonly trail: readonly Place[]
  readonly label: string
}) {
  const [start, end] = endsOf(wire)
  const isPassed = trail.some((place, index) => index > 0 && connects(wire, trail[index - 1]!, place))
  const state = wire.isCut ? 'shape-wire is-failing' : `packet-link${isPassed ? ' is-passed' : ''}`
  return (
    <g>
      <line class={state} x1={start.x} y1={start.y} x2={end.x} y2={end.y} />
      <text
        class="packet-link-label"
        x={(start.x + end.x) / 2 + (start.x === end.x ? 7 : 24)}
        y={(start.y + end.y) / 2 + (start.x === end.x ? 4 : 12)}
      >
        {label}
      </text>
    </g>
  )
}

function wireLabel({ from, to, isCut }: Wire, { map, strings }: DrawingProps): string {
  if (from.place.kind !== 'pod' || (map.focus !== 'bridge' && map.focus !== 'host')) return ''
  if (to.place.kind === 'host') return strings.map.shared
  return isCut ? strings.map.down : strings.map.veth
}

export function MapDrawing({ width, ...props }: DrawingProps & { readonly width: number }) {
  const { map, stage } = props
  const { height, frames, stations, wires } = layoutOf(map, width)
  const trail = trailOf(map.moments, stage)
  const move = lastMoveOf(wires, trail)
  const moment = map.moments[stage]!
  return (
    <svg
      class={`packet-map${map.connections > 1 ? ' is-fast' : ''}`}
      viewBox={`0 0 ${width} ${height}`}
      style={{ height }}
      aria-hidden="true"
    >
      {frames.map(({ node, ...box }) => (
        <g key={node.name}>
          <rect class="shape-node" rx={10} {...box} />
          <KindGlyph kind="Node" x={box.x + 7} y={6} size={13} />
          <text x={box.x + 24} y={17}>
            <tspan class="shape-name">{node.name}</tspan>
            <tspan class="packet-station-detail" dx={8}>
              {frames.length > 1 ? node.address : ''}
            </tspan>
          </text>
        </g>
      ))}
      {wires.map((wire, index) => (
        <WireLine key={index} wire={wire} trail={trail} label={wireLabel(wire, props)} />
      ))}
      {stations.map((station) => (
        <StationBox key={idOf(station.place)} station={station} {...props} />
      ))}
      {move && <Marker key={`${moment.isReply} ${trail.length}`} move={move} moment={moment} />}
    </svg>
  )
}
