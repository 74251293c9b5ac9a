/** Places the parts of the HTTP routing picture. `x` is a percentage of the width, and `y` is in pixels. */
import type { HttpRouting, Trip } from './data.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

/** `x` is the middle, and `y` the upper edge. */
export interface Box extends Point {
  readonly width: number
  readonly height: number
}

/** The area of the objects of these namespaces. */
export interface Band extends Box {
  readonly namespaces: string
}

export interface Layout {
  readonly height: number
  readonly client: Box
  /** Where a request leaves the client. */
  readonly start: Point
  readonly proxy: Box
  /** For HTTPS, the places of the Secret and of the certificate. */
  readonly tls: readonly Box[]
  /** Where a request waits in the proxy until a rule is chosen. */
  readonly junction: Point
  readonly rules: readonly Box[]
  readonly services: readonly Box[]
  /** By the index of the Service. */
  readonly pods: readonly (readonly Box[])[]
  /** Empty unless the objects of a Gateway are in several namespaces. */
  readonly bands: readonly Band[]
}

const LINE = 16
const CLIENT_HEIGHT = 54
/** Room for an actor whose message takes three lines. */
const PROXY_HEIGHT = 68
/** With the names of namespaces beside it, the proxy keeps to the left, so that its message has room. */
const PROXY_X_IN_BAND = 36
const TLS_HEIGHT = 48
const SERVICE_HEIGHT = 38
const POD_HEIGHT = 26
/** The space between two boxes for a wire without a label, and with one. */
const SHORT_WIRE = 16
const LONG_WIRE = 36

export const topOf = ({ x, y }: Box): Point => ({ x, y })

export const bottomOf = ({ x, y, height }: Box): Point => ({ x, y: y + height })

/** Divides the width of a box among `count` boxes. */
function row(count: number, { x, width, y, height }: Box, gap: number, maxWidth: number): readonly Box[] {
  const pitch = Math.min(width / count, maxWidth + gap)
  return Array.from({ length: count }, (_, index) => ({
    x: x + (index - (count - 1) / 2) * pitch,
    y,
    width: Math.max(pitch - gap, pitch / 2),
    height,
  }))
}

const distinct = (names: readonly string[]): string => [...new Set(names)].join(', ')

/** The namespaces of the Gateway, of its routes and of their Services, unless they are all the same. */
function namespacesOf({ listener, rules, services }: HttpRouting): readonly string[] {
  if (!listener || services.length === 0) return []
  const tiers = [
    listener.namespace,
    distinct(rules.map(({ namespace }) => namespace)),
    distinct(services.map(({ key }) => key.split('/')[0]!)),
  ]
  return new Set(tiers).size > 1 ? tiers : []
}

/** Tier `n` lies between `edges[n]` and `edges[n + 1]`. Neighbours in the same namespace share a band. */
const bandsOf = (tiers: readonly string[], edges: readonly number[]): readonly Band[] =>
  tiers.flatMap((namespaces, tier) => {
    if (namespaces === tiers[tier - 1]) return []
    const end = namespaces === tiers[tier + 1] ? tier + 2 : tier + 1
    return { namespaces, x: 50, width: 100, y: edges[tier]! + 2, height: edges[end]! - edges[tier]! - 4 }
  })

export function layoutOf(data: HttpRouting): Layout {
  const { rules, services, isSecure, showsWiring } = data
  const tiers = namespacesOf(data)
  const hasBands = tiers.length > 0
  // The names of the namespaces take the left edge.
  const area = hasBands ? { x: 61, width: 75 } : { x: 50, width: 97 }
  const proxyTop = CLIENT_HEIGHT + SHORT_WIRE + (isSecure ? 12 : 0)
  const titleBottom = proxyTop + PROXY_HEIGHT
  const proxyX = hasBands ? PROXY_X_IN_BAND : area.x
  const junction = { x: proxyX, y: titleBottom + (isSecure ? TLS_HEIGHT : 0) }
  const rulesTop = junction.y + (hasBands ? LONG_WIRE : SHORT_WIRE)
  // A rule has a line for its owner and one for each condition. The reason why it is ignored may need another.
  const spareLines = hasBands || showsWiring || rules.some(({ ignored }) => ignored) ? 1 : 0
  const ruleHeight = 12 + LINE * (1 + spareLines + Math.max(2, ...rules.map(({ conditions }) => conditions.length)))
  const rulesBottom = rulesTop + ruleHeight
  const servicesTop = rulesBottom + LONG_WIRE + (hasBands || isSecure ? 0 : 12)
  const podsTop = servicesTop + SERVICE_HEIGHT + (hasBands ? 12 : 20)
  const podHeight = showsWiring ? SERVICE_HEIGHT : POD_HEIGHT
  const height = podsTop + podHeight + (hasBands ? 8 : 2)
  const serviceBoxes = row(services.length, { ...area, y: servicesTop, height: SERVICE_HEIGHT }, 1.5, 64)
  return {
    height,
    client: { x: 50, y: 0, width: 100, height: CLIENT_HEIGHT },
    start: { x: proxyX, y: CLIENT_HEIGHT },
    proxy: { x: proxyX, width: 2 * (100 - proxyX), y: proxyTop, height: PROXY_HEIGHT },
    tls: isSecure ? row(2, { ...area, y: titleBottom - 2, height: TLS_HEIGHT }, 4, 46) : [],
    junction,
    rules: row(rules.length, { ...area, y: rulesTop, height: ruleHeight }, 1.5, 64),
    services: serviceBoxes,
    pods: serviceBoxes.map((box, index) =>
      row(services[index]!.pods.length, { ...box, y: podsTop, height: podHeight }, 1, showsWiring ? 32 : 18),
    ),
    bands: bandsOf(tiers, [proxyTop - 10, rulesTop - LONG_WIRE / 2, servicesTop - LONG_WIRE / 2, height]),
  }
}

/** The points that a request passes, from the client to where it ends. */
export function pointsOf(layout: Layout, { code, rule, service, pod }: Trip): readonly Point[] {
  const boxes = [layout.rules[rule ?? -1], layout.services[service ?? -1]].filter((box) => box !== undefined)
  const podBox = layout.pods[service ?? -1]?.[pod ?? -1]
  const points = [
    layout.start,
    code === undefined ? topOf(layout.proxy) : layout.junction,
    ...boxes.flatMap((box) => [topOf(box), bottomOf(box)]),
  ]
  return podBox ? [...points, topOf(podBox)] : points
}
