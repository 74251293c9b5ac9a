/**
 * The stub resolver in a container, which expands names with the search list in /etc/resolv.conf. With `ndots:5` most
 * names go through the whole list first, so an external name can cost ten queries.
 *
 * Upstream: glibc's resolver; busybox's nslookup, which applies the search list differently.
 */
import type { DnsResponse, Query, RecordType } from './message.ts'
import { absolute, canonical } from './message.ts'

export interface ResolverConfig {
  readonly nameservers: readonly string[]
  readonly search: readonly string[]
  readonly ndots: number
}

const DEFAULT_NDOTS = 1

export function parseResolvConf(text: string): ResolverConfig {
  const lines = text.split('\n').map((line) => line.trim().split(/\s+/))
  const all = (key: string) => lines.filter(([word]) => word === key).map(([, ...rest]) => rest)
  const ndots = all('options')
    .flat()
    .find((option) => option.startsWith('ndots:'))
  return {
    nameservers: all('nameserver').flat(),
    search: all('search').at(-1) ?? [],
    ndots: ndots ? Number(ndots.slice('ndots:'.length)) : DEFAULT_NDOTS,
  }
}

const dotsIn = (name: string): number => name.split('.').length - 1

/** The names a program's lookup tries, in order, until one has an address. */
export function candidates(name: string, { search, ndots }: ResolverConfig): readonly string[] {
  if (name.endsWith('.')) return [name]
  const found = search.map((domain) => absolute(`${name}.${domain}`))
  return dotsIn(name) >= ndots ? [absolute(name), ...found] : [...found, absolute(name)]
}

/** busybox's nslookup uses the search list only for names without any dot, and then nothing else. */
export const nslookupCandidates = (name: string, { search }: ResolverConfig): readonly string[] =>
  name.includes('.') || search.length === 0 ? [absolute(name)] : search.map((domain) => absolute(`${name}.${domain}`))

export interface DnsExchange {
  readonly query: Query
  readonly response: DnsResponse
}

export interface Lookup {
  /** Every query sent. The A and AAAA queries for a name are sent in parallel. */
  readonly exchanges: readonly DnsExchange[]
  readonly addresses: readonly string[]
}

/** Both families are queried even if the cluster has no IPv6. */
const TYPES: readonly RecordType[] = ['A', 'AAAA']

const addressesIn = (exchanges: readonly DnsExchange[]): readonly string[] =>
  exchanges.flatMap(({ response }) =>
    response.answer.filter(({ type }) => type === 'A' || type === 'AAAA').map(({ data }) => data),
  )

const queryBothFamilies = (name: string, send: (query: Query) => DnsResponse): readonly DnsExchange[] =>
  TYPES.map((type) => ({ query: { name, type }, response: send({ name, type }) }))

/** Resolves a name as getaddrinfo does. A name that exists without addresses does not end the search. */
export function lookUp(name: string, config: ResolverConfig, send: (query: Query) => DnsResponse): Lookup {
  const exchanges: DnsExchange[] = []
  for (const candidate of candidates(name, config)) {
    const both = queryBothFamilies(candidate, send)
    exchanges.push(...both)
    // The resolver discards records for another name, which a rewrite rule without an answer rule produces.
    const addresses = addressesIn(
      both.filter(({ response }) => response.answer.some((record) => canonical(record.name) === canonical(candidate))),
    )
    if (addresses.length > 0) return { exchanges, addresses }
  }
  return { exchanges, addresses: [] }
}

/** Resolves a name as nslookup does: it queries every candidate, regardless of the responses. */
export function nslookup(name: string, config: ResolverConfig, send: (query: Query) => DnsResponse): Lookup {
  const exchanges = nslookupCandidates(name, config).flatMap((candidate) => queryBothFamilies(candidate, send))
  return { exchanges, addresses: addressesIn(exchanges) }
}

const withoutTrailingDot = (name: string): string => (name.endsWith('.') ? name.slice(0, -1) : name)

function formatReply({ query, response }: DnsExchange): string {
  if (response.rcode !== 'NOERROR') return `** server can't find ${withoutTrailingDot(query.name)}: ${response.rcode}\n`
  const line: Partial<Record<RecordType, (name: string, data: string) => string>> = {
    A: (name, data) => `Name:\t${name}\nAddress: ${data}\n`,
    AAAA: (name, data) => `Name:\t${name}\nAddress: ${data}\n`,
    CNAME: (name, data) => `${name}\tcanonical name = ${withoutTrailingDot(data)}\n`,
  }
  return response.answer.map(({ name, type, data }) => line[type]?.(withoutTrailingDot(name), data) ?? '').join('')
}

/** Formats the output of busybox's nslookup. */
export const formatNslookup = (server: string, exchanges: readonly DnsExchange[]): string =>
  `Server:\t\t${server}\nAddress:\t${server}:53\n\n${exchanges.map((exchange) => `${formatReply(exchange)}\n`).join('')}`

export const nslookupExitCode = (exchanges: readonly DnsExchange[]): number =>
  exchanges.some(({ response }) => response.rcode !== 'NOERROR') ? 1 : 0
