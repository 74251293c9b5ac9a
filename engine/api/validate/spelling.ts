/**
 * Warnings for IPv6 addresses and CIDRs that are not in RFC 5952 canonical form.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/validation/ip.go (GetWarningsForIP, GetWarningsForCIDR)
 */
import ipaddr from 'ipaddr.js'
import { goQuote } from '../../std/go-text.ts'

const NONE: readonly string[] = []

export function spellingOfIP(text: string | undefined, path: string, what = 'address', rest = ''): readonly string[] {
  if (!text?.includes(':') || !ipaddr.IPv6.isValid(text)) return NONE
  const good = ipaddr.parse(text).toString()
  if (good === text) return NONE
  const quoted = [text, good].map((spelling) => goQuote(spelling + rest))
  return [`${path}: IPv6 ${what} ${quoted[0]} should be in RFC 5952 canonical format (${quoted[1]})`]
}

export function spellingOfRange(text: string, path: string): readonly string[] {
  const [address, bits] = text.split('/')
  return spellingOfIP(address, path, 'CIDR value', `/${bits}`)
}
