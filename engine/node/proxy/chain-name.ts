/**
 * kube-proxy's iptables chain names: a prefix and a 16-character hash, identical to upstream's.
 *
 * Upstream: pkg/proxy/iptables/proxier.go
 */
import { memoizeByString } from '../../std/cache.ts'
import { sha256 } from '../../std/digests.ts'
import type { Endpoint } from './endpoints.ts'
import type { ServicePort } from './service-port.ts'

export interface ServiceChains {
  readonly cluster: string
  readonly local: string
  readonly external: string
  readonly firewall: string
}

const BASE32_ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'

/** The first 16 base32 characters (80 bits) of the SHA-256 hash. Every node needs the same names. */
export const hash = memoizeByString((text: string): string => {
  const digits = sha256(text).slice(0, 20)
  let encoded = ''
  for (let at = 0; at < 20; at += 5) {
    const bits = Number.parseInt(digits.slice(at, at + 5), 16)
    for (let shift = 15; shift >= 0; shift -= 5) encoded += BASE32_ALPHABET.charAt((bits >> shift) & 31)
  }
  return encoded
})

export function serviceChains({ name, protocol }: ServicePort): ServiceChains {
  const encoded = hash(name + protocol)
  return {
    cluster: `KUBE-SVC-${encoded}`,
    local: `KUBE-SVL-${encoded}`,
    external: `KUBE-EXT-${encoded}`,
    firewall: `KUBE-FW-${encoded}`,
  }
}

export const endpointChain = ({ name, protocol }: ServicePort, { address, port }: Endpoint): string =>
  `KUBE-SEP-${hash(`${name}${protocol}${address}:${port}`)}`
