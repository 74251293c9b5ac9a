/**
 * CoreDNS: runs a query through the plugin chain of its Corefile. Cluster names are answered from watched objects;
 * other names are forwarded, and the `cache` plugin caps their TTL.
 *
 * Upstream: coredns/coredns
 * Left out: cache storage (only its effect on TTLs is simulated), autopath, hosts, rewrite, template.
 */

import {
  canonical,
  type DnsResponse,
  dnsResponse,
  isWithin,
  type Query,
  type ResourceRecord,
} from '../../images/dns/message.ts'
import { memoizeByString } from '../../std/cache.ts'
import type { Draw } from '../../std/draw.ts'
import { type Directive, optionOf, parseCorefile, pluginOf, type ServerBlock } from './corefile.ts'
import type { DnsView } from './dns-view.ts'
import { answerInZone, type Lookup, reverseAnswer, type Zone, type ZoneOptions } from './kubernetes-plugin.ts'

/** The upstream resolvers of the `forward` plugin. Without them, forwarding returns SERVFAIL. */
export type Upstream = (query: Query, servers: readonly string[]) => DnsResponse

export interface DnsServer {
  readonly view: DnsView
  readonly corefile: string
  readonly upstream?: Upstream
  /** Shuffles address records for the `loadbalance` plugin. */
  readonly draw?: Draw
}

const REFUSED: DnsResponse = { ...dnsResponse([], [], 'REFUSED'), flags: ['qr', 'rd'] }

const NO_UPSTREAM: DnsResponse = { ...dnsResponse([], [], 'SERVFAIL'), flags: ['qr', 'rd'] }

/** The block with the longest zone that holds the name. */
function blockFor(blocks: readonly ServerBlock[], name: string): ServerBlock | undefined {
  const length = (block: ServerBlock): number =>
    Math.max(-1, ...block.zones.filter((zone) => isWithin(name, zone)).map((zone) => canonical(zone).length))
  const matching = blocks.filter((block) => length(block) >= 0)
  return matching.toSorted((a, b) => length(b) - length(a))[0]
}

const DEFAULT_TTL = 5

function zoneOptions(plugin: Directive): ZoneOptions {
  const zone = plugin.arguments.find((name) => !isReverse(name)) ?? 'cluster.local'
  return {
    zone: canonical(zone),
    ttl: Number(optionOf(plugin, 'ttl')?.[0] ?? DEFAULT_TTL),
    pods: (optionOf(plugin, 'pods')?.[0] ?? 'disabled') as ZoneOptions['pods'],
    endpointPodNames: optionOf(plugin, 'endpoint_pod_names') !== undefined,
  }
}

const isReverse = (zone: string): boolean => /(^|\.)(in-addr|ip6)\.arpa\.?$/.test(zone)

/** No arguments: everything falls through; otherwise only names in these zones. */
function fallsThrough(plugin: Directive, name: string): boolean {
  const zones = optionOf(plugin, 'fallthrough')
  return zones !== undefined && (zones.length === 0 || zones.some((zone) => isWithin(name, zone)))
}

/** Runs the `kubernetes` plugin. Returns undefined if the name is outside its zones or falls through. */
function fromCluster(server: DnsServer, plugin: Directive, query: Query, lookup: Lookup): DnsResponse | undefined {
  const options = zoneOptions(plugin)
  const zone: Zone = { view: server.view, options, lookup }
  const own = plugin.arguments.find((name) => isWithin(query.name, name))
  if (own === undefined && !isWithin(query.name, options.zone)) return undefined
  const answer =
    own !== undefined && isReverse(own)
      ? (reverseAnswer(server.view, options, query) ?? dnsResponse([], [], 'NXDOMAIN'))
      : answerInZone(zone, query)
  return answer.rcode === 'NXDOMAIN' && fallsThrough(plugin, query.name) ? undefined : answer
}

function forward(server: DnsServer, block: ServerBlock, query: Query): DnsResponse {
  const plugin = block.plugins.find(
    ({ name, arguments: [zone = '.'] }) => name === 'forward' && isWithin(query.name, zone),
  )
  if (!plugin) return REFUSED
  return server.upstream?.(query, plugin.arguments.slice(1)) ?? NO_UPSTREAM
}

const withTtl = (records: readonly ResourceRecord[], ttl: number): readonly ResourceRecord[] =>
  records.map((record) => ({ ...record, ttl }))

const DEFAULT_CACHE_SECONDS = 3600
const MIN_CACHE_SECONDS = 5

/** Gives all records of a cacheable response the lowest TTL among them, clamped to the cache's limits. */
function applyCacheTtl(block: ServerBlock, answer: DnsResponse): DnsResponse {
  const plugin = pluginOf(block, 'cache')
  if (!plugin) return answer
  const records = [...answer.answer, ...answer.authority, ...answer.additional]
  if (records.length === 0) return answer
  const longest = Number(plugin.arguments[0] ?? DEFAULT_CACHE_SECONDS)
  const ttl = Math.min(longest, Math.max(MIN_CACHE_SECONDS, ...[Math.min(...records.map((record) => record.ttl))]))
  return {
    ...answer,
    answer: withTtl(answer.answer, ttl),
    authority: withTtl(answer.authority, ttl),
    additional: withTtl(answer.additional, ttl),
  }
}

const isAddress = ({ type }: ResourceRecord): boolean => type === 'A' || type === 'AAAA'

/** Shuffles address records, so that clients which use the first one are spread out. */
function loadBalance(server: DnsServer, block: ServerBlock, query: Query, answer: DnsResponse): DnsResponse {
  const { draw } = server
  const addresses = answer.answer.filter(isAddress)
  if (!draw || !pluginOf(block, 'loadbalance') || addresses.length < 2) return answer
  const order = addresses.map((record) => [draw('dns order', query.name, record.data), record] as const)
  const shuffled = order.toSorted(([a], [b]) => a - b).map(([, record]) => record)
  return { ...answer, answer: [...answer.answer.filter((record) => !isAddress(record)), ...shuffled] }
}

export function resolve(server: DnsServer, query: Query): DnsResponse {
  const block = blockFor(parseCorefileCached(server.corefile), query.name)
  if (!block) return REFUSED
  const lookup: Lookup = (next) => resolve(server, next)
  const plugin = pluginOf(block, 'kubernetes')
  const own = plugin && fromCluster(server, plugin, query, lookup)
  return loadBalance(server, block, query, own ?? applyCacheTtl(block, forward(server, block, query)))
}

/** Memoized, because every server reads the same Corefile. */
const parseCorefileCached = memoizeByString(parseCorefile)
