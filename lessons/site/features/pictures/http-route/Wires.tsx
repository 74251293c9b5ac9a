/** The lines between the parts of the HTTP routing picture, and the requests that travel on them. */
import type { Trip } from './data.ts'
import { bottomOf, type Point, pointsOf, topOf } from './layout.ts'
import type { BackendRef } from './proxy.ts'
import { isFailure, type Scene } from './scene.ts'
import type { Station } from './stages.ts'

interface Wire {
  readonly from: Point
  readonly to: Point
  readonly isUsed: boolean
  readonly isBroken?: boolean
  readonly isEncrypted?: boolean
  readonly label?: string | undefined
  /** Whether the label is a permission on the boundary of a namespace. */
  readonly isPermission?: boolean
  /** Whether the label is the protocol, which stands beside the wire. */
  readonly isProtocol?: boolean
}

function backendLabel({ data, strings }: Scene, { weight, refusal, isGranted }: BackendRef): string | undefined {
  if (isGranted === false) return `✗ ${strings.noGrant}`
  if (refusal !== undefined) return refusal
  if (weight !== undefined) return strings.weight(weight)
  if (isGranted) return '✓ ReferenceGrant'
  return data.isSecure ? strings.plain : undefined
}

function wiresOf(scene: Scene): readonly Wire[] {
  const { data, layout, strings, trip, passed, ended } = scene
  const isUsed = (station: Station, test: (one: Trip) => boolean): boolean =>
    ended.some(test) || (passed.includes(station) && test(trip))
  const toProxy: Wire = {
    from: layout.start,
    to: topOf(layout.proxy),
    isUsed: passed.includes('proxy'),
    isEncrypted: data.isSecure,
    isProtocol: true,
    label: data.isSecure ? strings.encrypted : undefined,
  }
  const toJunction = { from: toProxy.to, to: layout.junction, isUsed: toProxy.isUsed && trip.code !== undefined }
  const toRules = data.rules.map(({ ignored, namespace }, rule): Wire => {
    const isPermission = data.listener !== undefined && data.listener.namespace !== namespace
    const isRefused = ignored === 'NotAllowedByListeners'
    const permission = `${isRefused ? '✗' : '✓'} allowedRoutes: ${data.listener?.allowedRoutes}`
    return {
      from: layout.junction,
      to: topOf(layout.rules[rule]!),
      isUsed: isUsed('rule', (one) => one.rule === rule),
      isBroken: ignored !== undefined,
      isPermission,
      label: isPermission && (isRefused || !ignored) ? permission : undefined,
    }
  })
  const toServices = data.rules.flatMap(({ backends }, rule) =>
    backends.map((backend): Wire => {
      const service = data.services.findIndex(({ key }) => key === backend.service)
      return {
        from: bottomOf(layout.rules[rule]!),
        to: topOf(layout.services[service]!),
        isUsed: isUsed('service', (one) => one.rule === rule && one.service === service),
        isBroken: backend.refusal !== undefined,
        isPermission: backend.isGranted !== undefined,
        isProtocol: data.isSecure && backend.weight === undefined,
        label: backendLabel(scene, backend),
      }
    }),
  )
  const toPods = data.services.flatMap(({ pods }, service) =>
    pods.map(({ isEndpoint }, pod) => ({
      from: bottomOf(layout.services[service]!),
      to: topOf(layout.pods[service]![pod]!),
      isUsed: isUsed('pod', (one) => one.service === service && one.pod === pod),
      isBroken: !isEndpoint,
    })),
  )
  return [toProxy, toJunction, ...toRules, ...toServices, ...toPods]
}

export const Wires = (scene: Scene) => (
  <svg aria-hidden="true">
    {wiresOf(scene).map(({ from, to, isUsed, isBroken, isEncrypted }, index) => (
      <line
        key={index}
        class={`shape-wire${isBroken ? ' is-failing' : isUsed ? ' is-used' : ''}${isEncrypted ? ' is-encrypted' : ''}`}
        x1={`${from.x}%`}
        y1={from.y}
        x2={`${to.x}%`}
        y2={to.y}
      />
    ))}
  </svg>
)

export const WireLabels = (scene: Scene) => (
  <>
    {wiresOf(scene).map(({ from, to, label, isBroken, isPermission, isProtocol }, index) => {
      const style = isPermission ? ' is-permission' : isProtocol ? ' is-beside' : ''
      return (
        label && (
          <span
            key={index}
            class={`route-label${isBroken ? ' is-broken' : ''}${style}`}
            style={{ left: `${(from.x + to.x) / 2}%`, top: (from.y + to.y) / 2 }}
          >
            {label}
          </span>
        )
      )
    })}
  </>
)

/** The index of each station among the points of a request. */
const POINT_AT: Readonly<Record<Station, number>> = {
  client: 0,
  proxy: 1,
  host: 1,
  rule: 2,
  service: 4,
  pod: 6,
  response: 6,
}

const POINT_COUNT = 7

/** More than are in flight at the fastest pace. */
const MAX_DOTS = 9

interface DotProps {
  readonly points: readonly Point[]
  readonly first: number
  readonly last: number
  readonly classes: string
}

/** A dot with the points of its way as CSS variables. It rests on `last`, and its animation begins at `first`. */
function Dot({ points, first, last, classes }: DotProps) {
  const variables = Array.from({ length: POINT_COUNT }, (_, index) => {
    const { x, y } = points[Math.min(first + index, last, points.length - 1)]!
    return `--point${index}:${x}cqw,${y}px`
  })
  return <i class={`route-dot ${classes}`} style={variables.join(';')} />
}

export function Dots({ data, layout, trip, passed, ended }: Scene) {
  const toneOf = (one: Trip): string => (isFailure(one) ? 'tone-bad' : 'tone-good')
  if (data.trips.length > 1)
    return (
      <>
        {[...ended.entries()].slice(-MAX_DOTS).map(([index, one]) => (
          <Dot key={index} points={pointsOf(layout, one)} first={0} last={6} classes={`is-stream ${toneOf(one)}`} />
        ))}
      </>
    )
  const station = passed.at(-1)!
  const first = POINT_AT[passed.at(-2) ?? station]
  const tone = station === 'response' ? toneOf(trip) : 'tone-changed'
  // A Service without endpoints ends the request at its upper edge.
  const points = pointsOf(layout, trip).slice(0, trip.service !== undefined && trip.pod === undefined ? 5 : undefined)
  return <Dot key={station} points={points} first={first} last={POINT_AT[station]} classes={tone} />
}
