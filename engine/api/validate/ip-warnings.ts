/**
 * Warnings for IPv6 addresses and CIDRs that are not in RFC 5952 canonical form.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/validation/ip.go (GetWarningsForIP, GetWarningsForCIDR)
 */
import ipaddr from 'ipaddr.js'
import { goQuote } from '../../std/go-text.ts'

const NONE: readonly string[] = []

export function warningsForIP(
  text: string | undefined,
  path: string,
  label = 'address',
  suffix = '',
): readonly string[] {
  if (!text?.includes(':') || !ipaddr.IPv6.isValid(text)) return NONE
  const canonical = ipaddr.parse(text).toString()
  if (canonical === text) return NONE
  const quoted = [text, canonical].map((spelling) => goQuote(spelling + suffix))
  return [`${path}: IPv6 ${label} ${quoted[0]} should be in RFC 5952 canonical format (${quoted[1]})`]
}

export function warningsForCidr(text: string, path: string): readonly string[] {
  const [address, bits] = text.split('/')
  return warningsForIP(address, path, 'CIDR value', `/${bits}`)
}
