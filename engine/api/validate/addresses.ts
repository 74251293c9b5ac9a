/**
 * Validation of IP addresses and CIDRs.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/validation/ip.go, k8s.io/utils/net
 */
import ipaddr from 'ipaddr.js'
import { goQuote } from '../../std/go-text.ts'
import { type Check, type Format, matchesFormat, NO_ERRORS } from './check.ts'
import { invalid } from './field-errors.ts'
import { familyOf, familyOfCidr, hasLeadingZeros, ip, ipText, isMapped } from './ip-families.ts'

/** The CIDR with its host bits cleared. */
const maskedCidr = (text: string): string => {
  const [address, bits] = ipaddr.parseCIDR(text)
  const family = address.kind() === 'ipv4' ? ipaddr.IPv4 : ipaddr.IPv6
  return `${family.networkAddressFromCIDR(text).toString()}/${bits}`
}

const sameAddress = (a: string, b: string): boolean =>
  ipaddr.parse(a.split('/')[0]!).toNormalizedString() === ipaddr.parse(b.split('/')[0]!).toNormalizedString()

export const cidrText: Format = (text) => {
  if (!familyOfCidr(text)) return ['must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)']
  const [address, bits] = text.split('/') as [string, string]
  if (hasLeadingZeros(address) || /^0\d/.test(bits)) return ['must not have leading 0s in IP or prefix length']
  if (isMapped(address)) return ['must not have an IPv4-mapped IPv6 address']
  return sameAddress(text, maskedCidr(text)) ? [] : ['must not have bits set beyond the prefix length']
}

const canonical =
  (format: Format, canonicalize: (text: string) => string): Format =>
  (text) => {
    const details = format(text)
    if (details.length > 0 || text === canonicalize(text)) return details
    return [`must be in canonical form (${goQuote(canonicalize(text))})`]
  }

/** Newer fields require the canonical form. */
export const canonicalIPText: Format = canonical(ipText, (text) => ipaddr.parse(text).toString())
export const canonicalIP: Check<string> = matchesFormat(canonicalIPText)
export const canonicalCidr: Check<string> = matchesFormat(canonical(cidrText, maskedCidr))

export const cidrCheck: Check<string> = matchesFormat(cidrText)

const inNetwork: Format = (text) =>
  familyOfCidr(text) ? [] : ['must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)']

/** An address with a prefix length, whose host bits may be set. */
export const interfaceAddress: Check<string> = matchesFormat(
  canonical(inNetwork, (text) => {
    const [address, bits] = ipaddr.parseCIDR(text)
    return `${address.toString()}/${bits}`
  }),
)

/** Ranges that endpoint and external addresses must not use. */
const SPECIAL: readonly (readonly [names: readonly string[], detail: string])[] = [
  [['unspecified'], 'may not be unspecified (0.0.0.0 or ::)'],
  [['loopback'], 'may not be in the loopback range (127.0.0.0/8, ::1/128)'],
  [['linkLocal'], 'may not be in the link-local range (169.254.0.0/16, fe80::/10)'],
]

const isLinkLocalMulticast = (text: string): boolean => /^(224\.0\.0\.|ff.2:)/i.test(text)

/** An IP that is not unspecified, loopback or link-local. */
export const nonSpecialIP: Check<string> = (text, path) => {
  if (!familyOf(text)) return ip(text, path)
  const address = ipaddr.process(text.replace(/\b0+(?=\d+\.|\d+$)/g, ''))
  const unspecified = /^(0\.0\.0\.0|[0:]+)$/.test(text)
  const found = SPECIAL.find(([names]) => (unspecified ? names[0] === 'unspecified' : names.includes(address.range())))
  if (found) {
    const shown = found[0][0] === 'unspecified' ? `may not be unspecified (${text})` : found[1]
    return [invalid(path, text, shown)]
  }
  return isLinkLocalMulticast(text)
    ? [invalid(path, text, 'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)')]
    : NO_ERRORS
}
