/**
 * Sorts a slice's ports as upstream does, by the hash of their Go dump. The order is arbitrary, but visible to users.
 *
 * Upstream: staging/src/k8s.io/endpointslice/util/controller_utils.go (portsInOrder)
 */
import { boundedCache } from '../../std/cache.ts'
import type { EndpointPort } from './endpointslice.ts'

const OFFSET = 0x6c62272e07bb014262b821756295c58dn
const PRIME = 0x0000000001000000000000000000013bn
const MASK = (1n << 128n) - 1n

/** 128-bit FNV-1a. Port names are ASCII. */
function hash(text: string): bigint {
  let sum = OFFSET
  for (let i = 0; i < text.length; i++) sum = ((sum ^ BigInt(text.charCodeAt(i))) * PRIME) & MASK
  return sum
}

const pointer = (type: string, value: string | number | undefined): string => `(*${type})${value ?? '<nil>'}`

const goDump = ({ name, protocol, port, appProtocol }: EndpointPort): string =>
  `(v1.EndpointPort){Name:${pointer('string', name)} Protocol:${pointer('v1.Protocol', protocol)} ` +
  `Port:${pointer('int32', port)} AppProtocol:${pointer('string', appProtocol)}}`

const cache = boundedCache<string, bigint>()

/** The memoized hash of a Go dump, used as a sort key. */
export function sortHashOf(text: string): bigint {
  let sum = cache.get(text)
  if (sum === undefined) {
    sum = hash(text)
    cache.set(text, sum)
  }
  return sum
}

export function portsInOrder(ports: readonly EndpointPort[]): readonly EndpointPort[] {
  if (ports.length < 2) return ports
  const ranked = ports.map((port) => ({ port, rank: sortHashOf(goDump(port)) }))
  return ranked.sort((a, b) => (a.rank < b.rank ? -1 : 1)).map(({ port }) => port)
}
