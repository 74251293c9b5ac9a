/**
 * IPv4 addresses and CIDRs as numbers.
 *
 * Upstream: Go's net package, as Kubernetes' components use it.
 * Left out: IPv6; clusters are single-stack.
 */
import { memoizeByString } from './cache.ts'

export type Ipv4 = number

/** A CIDR with its canonical text. */
export interface Cidr {
  readonly text: string
  readonly base: Ipv4
  readonly length: number
}

const ZERO = 48
/** The character code of `.`, relative to `0`. */
const DOT = 46 - ZERO

/** Returns undefined for an invalid address. */
export function parseIpv4(text: string): Ipv4 | undefined {
  let address = 0
  let dots = 0
  let value = -1
  for (let at = 0; at <= text.length; at++) {
    const digit = at < text.length ? text.charCodeAt(at) - ZERO : DOT
    if (digit >= 0 && digit <= 9) value = Math.max(value, 0) * 10 + digit
    else if (digit === DOT && value >= 0 && value <= 255) {
      address = address * 256 + value
      value = -1
      dots++
    } else return undefined
  }
  return dots === 4 ? address : undefined
}

export const formatIpv4 = (address: Ipv4): string =>
  `${address >>> 24}.${(address >>> 16) & 255}.${(address >>> 8) & 255}.${address & 255}`

const maskOf = (length: number): number => (length === 0 ? 0 : (0xffffffff << (32 - length)) >>> 0)

/** The network address for a prefix length. */
export const networkOf = (address: Ipv4, length: number): Ipv4 => (address & maskOf(length)) >>> 0

/**
 * Parses `10.244.0.0/16`; a bare address is a /32. Throws on invalid input, because CIDRs come from validated objects.
 */
export const parseCidr = memoizeByString((text): Cidr => {
  const [address = '', length = '32'] = text.split('/')
  const parsed = parseIpv4(address)
  if (parsed === undefined) throw new Error(`invalid IPv4 CIDR: ${text}`)
  const base = networkOf(parsed, Number(length))
  return { text: `${formatIpv4(base)}/${length}`, base, length: Number(length) }
})

export const contains = (range: Cidr, address: Ipv4): boolean => networkOf(address, range.length) === range.base

export const lastOf = (range: Cidr): Ipv4 => range.base + 2 ** (32 - range.length) - 1

/** The address at an offset in a CIDR: `nth(10.244.1.0/24, 1)` is its gateway. */
export const nth = (range: Cidr, ordinal: number): string => formatIpv4(range.base + ordinal)
