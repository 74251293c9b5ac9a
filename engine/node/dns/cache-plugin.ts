/**
 * The CoreDNS `cache` plugin. It also caches denials, so a Service that was queried before it existed stays unknown until
 * the entry expires.
 *
 * Upstream: coredns/coredns, plugin/cache
 * Left out: the capacity, and the caching of SERVFAIL.
 */
import { canonical, type DnsResponse, type Query, type ResourceRecord } from '../../images/dns/message.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { type Directive, optionOf } from './corefile.ts'
import { isInZones, type Next } from './plugin.ts'

export interface CacheEntry {
  readonly key: string
  readonly expiresAt: Millis
  readonly response: DnsResponse
}

export interface DnsCache {
  readonly now: Millis
  readonly entries: readonly CacheEntry[]
  readonly store: (entry: CacheEntry) => void
}

const MAX_TTL = { success: 3600, denial: 1800 } as const
const MIN_TTL = 5

function withTtl(response: DnsResponse, ttl: number): DnsResponse {
  const set = (records: readonly ResourceRecord[]) => records.map((record) => ({ ...record, ttl }))
  return {
    ...response,
    answer: set(response.answer),
    authority: set(response.authority),
    additional: set(response.additional),
  }
}

export function cached(
  plugin: Directive | undefined,
  cache: DnsCache | undefined,
  query: Query,
  next: Next,
): DnsResponse {
  const isNumber = /^\d+$/.test(plugin?.arguments[0] ?? '')
  if (!plugin || !isInZones(query.name, plugin.arguments.slice(isNumber ? 1 : 0))) return next(query)
  const key = `${query.type} ${canonical(query.name)}`
  const hit = cache?.entries.find((entry) => entry.key === key && entry.expiresAt > cache.now)
  if (hit) return withTtl(hit.response, Math.floor((hit.expiresAt - cache!.now) / seconds(1)))
  const response = next(query)
  const records = [...response.answer, ...response.authority, ...response.additional]
  if (records.length === 0) return response
  const kind = response.answer.length > 0 ? 'success' : 'denial'
  const [, longest = isNumber ? plugin.arguments[0] : MAX_TTL[kind], shortest = MIN_TTL] = optionOf(plugin, kind) ?? []
  const ttl = Math.min(Number(longest), Math.max(Number(shortest), Math.min(...records.map((record) => record.ttl))))
  const isDisabled = plugin.block.some(
    ({ name, arguments: [what, ...zones] }) => name === 'disable' && what === kind && isInZones(query.name, zones),
  )
  if (!isDisabled && ttl > 0) cache?.store({ key, expiresAt: cache.now + seconds(ttl), response })
  return withTtl(response, ttl)
}
