/**
 * The Kubernetes CEL libraries for IP addresses, CIDRs and URLs.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/cel/library/{ip,cidr,urls}.go
 */
import ipaddr from 'ipaddr.js'
import type { FunctionTable } from '../../lang/cel/functions.ts'
import { errorValue, type TaggedValue, type Value } from '../../lang/cel/values.ts'
import { goQuote } from '../../std/go-text.ts'
import { familyOf, hasLeadingZeros, isMapped } from '../validate/ip-families.ts'

type Address = ipaddr.IPv4 | ipaddr.IPv6

const textOf = ({ value }: TaggedValue): string => value as string

const addressOf = (value: TaggedValue): Address => ipaddr.parse(textOf(value))

function parseFailureReason(text: string): string {
  if (hasLeadingZeros(text)) return 'IPv4 field has octet with leading zero'
  return /^\d+(?:\.\d+){0,2}$/.test(text) ? 'IPv4 address too short' : 'unable to parse IP'
}

function ipErrorOf(text: string): string | undefined {
  if (text.includes('%')) return `IP address ${goQuote(text)} with zone value is not allowed`
  if (!familyOf(text) || hasLeadingZeros(text))
    return `IP Address ${goQuote(text)} parse error during conversion from string: ParseAddr(${goQuote(text)}): ${parseFailureReason(text)}`
  return isMapped(text) ? `IPv4-mapped IPv6 address ${goQuote(text)} is not allowed` : undefined
}

const addressValue = (address: Address): TaggedValue => ({ type: 'net.IP', value: address.toString() })

function readAddress(text: string): Value {
  const error = ipErrorOf(text)
  return error === undefined ? addressValue(ipaddr.parse(text)) : errorValue(error)
}

const isIn =
  (...ranges: readonly string[]) =>
  (value: TaggedValue): boolean =>
    ranges.includes(addressOf(value).range())

/** Link-local multicast: 224.0.0.x and ff02::x. */
const isLinkLocalMulticast = (value: TaggedValue): boolean => /^(?:224\.0\.0\.|ff.2:)/.test(textOf(value))

const isGlobalUnicast = (value: TaggedValue): boolean =>
  !isIn('unspecified', 'loopback', 'multicast', 'linkLocal', 'broadcast')(value)

const ADDRESSES: FunctionTable = {
  'isIP(string): bool': (text: string) => ipErrorOf(text) === undefined,
  'ip(string): net.IP': readAddress,
  'string(net.IP): string': textOf,
  'ip.isCanonical(string): bool': (text: string) => {
    const address = readAddress(text)
    return typeof address === 'object' && address && 'value' in address ? address.value === text : address
  },
  'net.IP.family(): int': (value: TaggedValue) => (addressOf(value).kind() === 'ipv4' ? 4n : 6n),
  'net.IP.isUnspecified(): bool': isIn('unspecified'),
  'net.IP.isLoopback(): bool': isIn('loopback'),
  'net.IP.isLinkLocalMulticast(): bool': isLinkLocalMulticast,
  'net.IP.isLinkLocalUnicast(): bool': isIn('linkLocal'),
  'net.IP.isGlobalUnicast(): bool': isGlobalUnicast,
}

function parseCidr(text: string): Value {
  const [address = '', bits = ''] = text.split('/')
  const isValid = ipErrorOf(address) === undefined && ipaddr.isValidCIDR(text) && !/^0\d/.test(bits)
  return isValid
    ? { type: 'net.CIDR', value: text }
    : errorValue(`network address parse error during conversion from string: ${goQuote(text)}`)
}

const rangeOf = (value: TaggedValue): readonly [Address, number] => ipaddr.parseCIDR(textOf(value)) as [Address, number]

const matches = (address: Address, [base, bits]: readonly [Address, number]): boolean =>
  address.kind() === base.kind() && address.match(base as ipaddr.IPv4, bits)

/** The string overload, which parses its argument first. */
const withParsedArgument =
  (read: (text: string) => Value, predicate: (range: TaggedValue, other: TaggedValue) => boolean) =>
  (range: TaggedValue, text: string): Value => {
    const other = read(text)
    return typeof other === 'object' && other && 'value' in other
      ? predicate(range, other as TaggedValue)
      : errorValue('no such overload')
  }

const containsAddress = (range: TaggedValue, address: TaggedValue): boolean =>
  matches(addressOf(address), rangeOf(range))

const containsRange = (range: TaggedValue, other: TaggedValue): boolean => {
  const [base, bits] = rangeOf(other)
  return bits >= rangeOf(range)[1] && matches(base, rangeOf(range))
}

function masked(value: TaggedValue): Value {
  const [address, bits] = rangeOf(value)
  const family = address.kind() === 'ipv4' ? ipaddr.IPv4 : ipaddr.IPv6
  return { type: 'net.CIDR', value: `${family.networkAddressFromCIDR(textOf(value)).toString()}/${bits}` }
}

const CIDRS: FunctionTable = {
  'isCIDR(string): bool': (text: string) => 'value' in (parseCidr(text) as object),
  'cidr(string): net.CIDR': parseCidr,
  'string(net.CIDR): string': textOf,
  'net.CIDR.containsIP(string): bool': withParsedArgument(readAddress, containsAddress),
  'net.CIDR.containsIP(net.IP): bool': containsAddress,
  'net.CIDR.containsCIDR(string): bool': withParsedArgument(parseCidr, containsRange),
  'net.CIDR.containsCIDR(net.CIDR): bool': containsRange,
  'net.CIDR.ip(): net.IP': (value: TaggedValue) => addressValue(rangeOf(value)[0]),
  'net.CIDR.masked(): net.CIDR': masked,
  'net.CIDR.prefixLength(): int': (value: TaggedValue) => BigInt(rangeOf(value)[1]),
}

const URL_PARTS =
  /^(?:([a-zA-Z][a-zA-Z\d+.-]*):)?(?:\/\/(?:[^/?#@]*@)?(\[[^\]]*\]|[^/?#:]*)(?::(\d*))?)?([^?#]*)(?:\?([^#]*))?(?:#.*)?$/

const partsOf = (text: string): readonly (string | undefined)[] => URL_PARTS.exec(text)?.slice(1) ?? []

const isUrl = (text: string): boolean =>
  !/\s/.test(text) && URL_PARTS.test(text) && (partsOf(text)[0] !== undefined || text.startsWith('/'))

const readUrl = (text: string): Value =>
  isUrl(text)
    ? { type: 'kubernetes.URL', value: text }
    : errorValue(`URL parse error during conversion from string: parse ${goQuote(text)}: invalid URI for request`)

const part = (index: number) => (url: TaggedValue) => partsOf(textOf(url))[index] ?? ''

const host = (url: TaggedValue): string => {
  const [, name = '', port] = partsOf(textOf(url))
  return port === undefined ? name : `${name}:${port}`
}

const queryUnescape = (text = ''): string => {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '))
  } catch {
    return text
  }
}

function query(url: TaggedValue): Value {
  const parameters = new Map<string, string[]>()
  for (const pair of part(4)(url).split('&').filter(Boolean)) {
    const [name, value] = pair.split(/=(.*)/s)
    const values = parameters.get(queryUnescape(name)) ?? []
    values.push(queryUnescape(value))
    parameters.set(queryUnescape(name), values)
  }
  return parameters
}

const URLS: FunctionTable = {
  'isURL(string): bool': isUrl,
  'url(string): kubernetes.URL': readUrl,
  'kubernetes.URL.getScheme(): string': part(0),
  'kubernetes.URL.getHost(): string': host,
  'kubernetes.URL.getHostname(): string': (url: TaggedValue) => part(1)(url).replace(/^\[|\]$/g, ''),
  'kubernetes.URL.getPort(): string': part(2),
  'kubernetes.URL.getEscapedPath(): string': part(3),
  'kubernetes.URL.getQuery(): map(string, list(string))': query,
}

export const IP_CIDR_URL_LIBRARIES: readonly FunctionTable[] = [ADDRESSES, CIDRS, URLS]
