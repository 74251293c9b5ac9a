/** Reads the entries of `exactly`, `atLeast` and `atMost` in a check of connections, and matches peers and ports with them. */
import { matchesLabels, type Selector } from '../../api/selector.ts'
import { parseSelector } from '../../api/selector-parser.ts'
import { contains, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import type { End } from '../connections/ends.ts'

/** The Pods of a namespace, or those of them with a name or with labels that match a selector such as `app=web`. */
export interface PodSet {
  readonly namespace?: string
  readonly name?: string
  readonly selector?: string
}

/** Connections with some Pods, with the addresses of a CIDR, or else with any peer. The namespace `*` is every namespace. */
export interface Connections extends PodSet {
  readonly cidr?: string
  readonly except?: readonly string[]
  /** `80`, `53/UDP` or `8000-8080/TCP`. The default is every port of every protocol. */
  readonly ports?: readonly (number | string)[]
}

export interface Port {
  readonly protocol: string
  readonly number: number
}

export interface PortRange {
  readonly protocol: string
  readonly first: number
  readonly last: number
}

/** Reads `80`, `53/UDP` or `8000-8080/TCP`. */
export function portRangeOf(port: number | string): PortRange {
  const [numbers = '', protocol = 'TCP'] = String(port).split('/')
  const [first, last = first] = numbers.split('-')
  return { protocol, first: Number(first), last: Number(last) }
}

export const MAX_PORT = 65_535

export function isPortRange(written: string): boolean {
  const { first, last } = portRangeOf(written)
  return /^\d+(-\d+)?(\/(TCP|UDP|SCTP))?$/.test(written) && first >= 1 && first <= last && last <= MAX_PORT
}

/** The text must be valid. */
export function writtenSelector(text = ''): Selector {
  const selector = parseSelector(text)
  if (!Array.isArray(selector)) throw new Error(`invalid label selector "${text}"`)
  return selector
}

export const includesPort = ({ ports }: Connections, { protocol, number }: Port): boolean =>
  ports === undefined ||
  ports.map(portRangeOf).some((range) => range.protocol === protocol && range.first <= number && number <= range.last)

/** `home` is the namespace of an entry that names none. */
export function includesPeer(entry: Connections, { pod, address }: End, home: string): boolean {
  const { namespace, name, selector, cidr, except = [] } = entry
  const isIn = (range: string): boolean => contains(parseCidr(range), parseIpv4(address)!)
  if (cidr !== undefined) return isIn(cidr) && !except.some(isIn)
  if (namespace === undefined && name === undefined && selector === undefined) return true
  if (!pod || (namespace !== '*' && pod.metadata.namespace !== (namespace ?? home))) return false
  if (name !== undefined && pod.metadata.name !== name) return false
  return matchesLabels(writtenSelector(selector), pod.metadata.labels)
}
