/**
 * The Kubernetes CEL libraries for IP addresses, CIDRs and URLs.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/cel/library/{ip,cidr,urls}.go
 */
import ipaddr from 'ipaddr.js'
import type { Table } from '../../lang/cel/functions.ts'
import { failed, type Special, type Value } from '../../lang/cel/values.ts'
import { goQuote } from '../../std/go-text.ts'
import { familyOf, hasLeadingZeros, isMapped } from '../validate/families.ts'

type Address = ipaddr.IPv4 | ipaddr.IPv6

const textOf = ({ is }: Special): string => is as string

const addressOf = (value: Special): Address => ipaddr.parse(textOf(value))

function whyNone(text: string): string {
  if (hasLeadingZeros(text)) return 'IPv4 field has octet with leading zero'
  return /^\d+(?:\.\d+){0,2}$/.test(text) ? 'IPv4 address too short' : 'unable to parse IP'
}

function mistakeIn(text: string): string | undefined {
  if (text.includes('%')) return `IP address ${goQuote(text)} with zone value is not allowed`
  if (!familyOf(text) || hasLeadingZeros(text))
    return `IP Address ${goQuote(text)} parse error during conversion from string: ParseAddr(${goQuote(text)}): ${whyNone(text)}`
  return isMapped(text) ? `IPv4-mapped IPv6 address ${goQuote(text)} is not allowed` : undefined
}

const addressValue = (address: Address): Special => ({ type: 'net.IP', is: address.toString() })

function readAddress(text: string): Value {
  const mistake = mistakeIn(text)
  return mistake === undefined ? addressValue(ipaddr.parse(text)) : failed(mistake)
}

const isIn =
  (...ranges: readonly string[]) =>
  (value: Special): boolean =>
    ranges.includes(addressOf(value).range())

/** Link-local multicast: 224.0.0.x and ff02::x. */
const isOnLink = (value: Special): boolean => /^(?:224\.0\.0\.|ff.2:)/.test(textOf(value))

const isEverywhere = (value: Special): boolean =>
  !isIn('unspecified', 'loopback', 'multicast', 'linkLocal', 'broadcast')(value)

const ADDRESSES: Table = {
  'isIP(string): bool': (text: string) => mistakeIn(text) === undefined,
  'ip(string): net.IP': readAddress,
  'string(net.IP): string': textOf,
  'ip.isCanonical(string): bool': (text: string) => {
    const address = readAddress(text)
    return typeof address === 'object' && address && 'is' in address ? address.is === text : address
  },
  'net.IP.family(): int': (value: Special) => (addressOf(value).kind() === 'ipv4' ? 4n : 6n),
  'net.IP.isUnspecified(): bool': isIn('unspecified'),
  'net.IP.isLoopback(): bool': isIn('loopback'),
  'net.IP.isLinkLocalMulticast(): bool': isOnLink,
  'net.IP.isLinkLocalUnicast(): bool': isIn('linkLocal'),
  'net.IP.isGlobalUnicast(): bool': isEverywhere,
}

function readRange(text: string): Value {
  const [address = '', bits = ''] = text.split('/')
  const isFine = mistakeIn(address) === undefined && ipaddr.isValidCIDR(text) && !/^0\d/.test(bits)
  return isFine
    ? { type: 'net.CIDR', is: text }
    : failed(`network address parse error during conversion from string: ${goQuote(text)}`)
}

const rangeOf = (value: Special): readonly [Address, number] => ipaddr.parseCIDR(textOf(value)) as [Address, number]

const matches = (address: Address, [base, bits]: readonly [Address, number]): boolean =>
  address.kind() === base.kind() && address.match(base as ipaddr.IPv4, bits)

/** The string overload, which parses its argument first. */
const reading =
  (read: (text: string) => Value, holds: (range: Special, other: Special) => boolean) =>
  (range: Special, text: string): Value => {
    const other = read(text)
    return typeof other === 'object' && other && 'is' in other
      ? holds(range, other as Special)
      : failed('no such overload')
  }

const containsAddress = (range: Special, address: Special): boolean => matches(addressOf(address), rangeOf(range))

const containsRange = (range: Special, other: Special): boolean => {
  const [base, bits] = rangeOf(other)
  return bits >= rangeOf(range)[1] && matches(base, rangeOf(range))
}

function masked(value: Special): Value {
  const [address, bits] = rangeOf(value)
  const family = address.kind() === 'ipv4' ? ipaddr.IPv4 : ipaddr.IPv6
  return { type: 'net.CIDR', is: `${family.networkAddressFromCIDR(textOf(value)).toString()}/${bits}` }
}

const RANGES: Table = {
  'isCIDR(string): bool': (text: string) => 'is' in (readRange(text) as object),
  'cidr(string): net.CIDR': readRange,
  'string(net.CIDR): string': textOf,
  'net.CIDR.containsIP(string): bool': reading(readAddress, containsAddress),
  'net.CIDR.containsIP(net.IP): bool': containsAddress,
  'net.CIDR.containsCIDR(string): bool': reading(readRange, containsRange),
  'net.CIDR.containsCIDR(net.CIDR): bool': containsRange,
  'net.CIDR.ip(): net.IP': (value: Special) => addressValue(rangeOf(value)[0]),
  'net.CIDR.masked(): net.CIDR': masked,
  'net.CIDR.prefixLength(): int': (value: Special) => BigInt(rangeOf(value)[1]),
}

const URL_PARTS =
  /^(?:([a-zA-Z][a-zA-Z\d+.-]*):)?(?:\/\/(?:[^/?#@]*@)?(\[[^\]]*\]|[^/?#:]*)(?::(\d*))?)?([^?#]*)(?:\?([^#]*))?(?:#.*)?$/

const partsOf = (text: string): readonly (string | undefined)[] => URL_PARTS.exec(text)?.slice(1) ?? []

const isUrl = (text: string): boolean =>
  URL_PARTS.test(text) && !/[\s]/.test(text) && (partsOf(text)[0] !== undefined || text.startsWith('/'))

const readUrl = (text: string): Value =>
  isUrl(text)
    ? { type: 'kubernetes.URL', is: text }
    : failed(`URL parse error during conversion from string: parse ${goQuote(text)}: invalid URI for request`)

const part = (index: number) => (url: Special) => partsOf(textOf(url))[index] ?? ''

const host = (url: Special): string => {
  const [, name = '', port] = partsOf(textOf(url))
  return port === undefined ? name : `${name}:${port}`
}

const plain = (text = ''): string => {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '))
  } catch {
    return text
  }
}

function query(url: Special): Value {
  const asked = new Map<string, string[]>()
  for (const pair of part(4)(url).split('&').filter(Boolean)) {
    const [name, value] = pair.split(/=(.*)/s)
    asked.set(plain(name), [...(asked.get(plain(name)) ?? []), plain(value)])
  }
  return asked
}

const URLS: Table = {
  'isURL(string): bool': isUrl,
  'url(string): kubernetes.URL': readUrl,
  'kubernetes.URL.getScheme(): string': part(0),
  'kubernetes.URL.getHost(): string': host,
  'kubernetes.URL.getHostname(): string': (url: Special) => part(1)(url).replace(/^\[|\]$/g, ''),
  'kubernetes.URL.getPort(): string': part(2),
  'kubernetes.URL.getEscapedPath(): string': part(3),
  'kubernetes.URL.getQuery(): map(string, list(string))': query,
}

export const PLACES: readonly Table[] = [ADDRESSES, RANGES, URLS]
