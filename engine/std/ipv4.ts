/**
 * IPv4 addresses and ranges as numbers, which is what routes and rules compare.
 *
 * Upstream: Go's net package, as Kubernetes' components use it.
 * Left out: IPv6; a cluster here has one family.
 */
import { rememberedByText } from './remembered.ts'

export type Ipv4 = number

/** A range of addresses, kept with the text it was written as. */
export interface Cidr {
  readonly text: string
  readonly base: Ipv4
  readonly length: number
}

const ZERO = 48
/** As it is counted from zero's code. */
const DOT = 46 - ZERO

/** The address as a number, or undefined if the text is none. */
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

/** The first address of the range of this length around an address. */
export const networkOf = (address: Ipv4, length: number): Ipv4 => (address & maskOf(length)) >>> 0

/** A range as `10.244.0.0/16`; a bare address is a range of one. Throws on anything else: ranges come from checked objects. */
export const parseCidr = rememberedByText((text): Cidr => {
  const [address = '', length = '32'] = text.split('/')
  const parsed = parseIpv4(address)
  if (parsed === undefined) throw new Error(`invalid IPv4 CIDR: ${text}`)
  const base = networkOf(parsed, Number(length))
  return { text: `${formatIpv4(base)}/${length}`, base, length: Number(length) }
})

export const contains = (range: Cidr, address: Ipv4): boolean => networkOf(address, range.length) === range.base

export const lastOf = (range: Cidr): Ipv4 => range.base + 2 ** (32 - range.length) - 1

/** The address so many after the first of a range: `nth(10.244.1.0/24, 1)` is the gateway of that range. */
export const nth = (range: Cidr, ordinal: number): string => formatIpv4(range.base + ordinal)
