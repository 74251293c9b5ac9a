/**
 * CoreDNS: runs a query through the plugins of its Corefile, in the fixed order of CoreDNS and not in that of the file.
 * Cluster names are answered from watched objects, and other names are forwarded.
 *
 * Upstream: coredns/coredns
 * Left out: the plugins and options that corefile-check.ts reports in the log.
 */

import {
  absolute,
  canonical,
  type DnsResponse,
  dnsResponse,
  isWithin,
  type Query,
  type ResourceRecord,
} from '../../images/dns/message.ts'
import { memoizeByString } from '../../std/cache.ts'
import type { Draw } from '../../std/draw.ts'
import { cached, type DnsCache } from './cache-plugin.ts'
import { type Directive, optionOf, parseCorefile, pluginOf, pluginsOf, type ServerBlock } from './corefile.ts'
import type { DnsView } from './dns-view.ts'
import { hosts } from './hosts-plugin.ts'
import { answerInZone, type Lookup, reverseAnswer, type Zone, type ZoneOptions } from './kubernetes-plugin.ts'
import { type DnsPeer, logLine } from './log-plugin.ts'
import { fallsThrough, isInZones, type Next, SERVER_FAILURE } from './plugin.ts'
import { rewrite } from './rewrite-plugin.ts'
import { template } from './template-plugin.ts'

/** Queries one server of the `forward` plugin. Returns the network error if it does not respond. */
export type Upstream = (query: Query, server: string, protocol: 'udp' | 'tcp') => DnsResponse | string

export interface DnsServer {
  readonly view: DnsView
  readonly corefile: string | readonly ServerBlock[]
  readonly upstream?: Upstream
  /** Shuffles address records for the `loadbalance` plugin. */
  readonly draw?: Draw
  /** Called only for `pods verified`. */
  readonly pods?: () => NonNullable<DnsView['pods']>
  /** The port and the connection on which the query arrived. */
  readonly port?: number
  readonly peer?: DnsPeer
  /** The search domain of the server's own resolv.conf, for `autopath`. */
  readonly searchDomain?: string
  readonly cache?: DnsCache
  readonly log?: (line: string) => void
}

const REFUSED: DnsResponse = { ...dnsResponse([], [], 'REFUSED'), flags: ['qr', 'rd'] }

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

/** The objects that the plugin's options expose. */
function viewFor({ view, pods }: DnsServer, plugin: Directive): DnsView {
  const exposed = optionOf(plugin, 'namespaces')
  const changes = {
    ...(exposed && { namespaces: view.namespaces.filter((name) => exposed.includes(name)) }),
    ...(optionOf(plugin, 'noendpoints') && { endpointSlices: [] }),
    ...(pods && optionOf(plugin, 'pods')?.[0] === 'verified' && { pods: pods() }),
  }
  return Object.keys(changes).length > 0 ? { ...view, ...changes } : view
}

/** Runs the `kubernetes` plugin. Returns undefined if the name is outside its zones or falls through. */
function fromCluster(server: DnsServer, plugin: Directive, query: Query, lookup: Lookup): DnsResponse | undefined {
  const options = zoneOptions(plugin)
  const zone: Zone = { view: viewFor(server, plugin), options, lookup }
  const own = plugin.arguments.find((name) => isWithin(query.name, name))
  if (own === undefined && !isWithin(query.name, options.zone)) return undefined
  const answer =
    own !== undefined && isReverse(own)
      ? (reverseAnswer(zone.view, options, query) ?? dnsResponse([], [], 'NXDOMAIN'))
      : answerInZone(zone, query)
  return answer.rcode === 'NXDOMAIN' && fallsThrough(plugin, query.name) ? undefined : answer
}

/** The `errors` plugin logs why a query failed. */
function fail(server: DnsServer, block: ServerBlock, { name, type }: Query, cause: string): DnsResponse {
  if (pluginOf(block, 'errors')) server.log?.(`[ERROR] plugin/errors: 2 ${absolute(name)} ${type}: ${cause}\n`)
  return SERVER_FAILURE
}

function forward(server: DnsServer, block: ServerBlock, query: Query): DnsResponse {
  const plugin = pluginsOf(block, 'forward').find(
    (one) =>
      isWithin(query.name, one.arguments[0] ?? '.') &&
      !optionOf(one, 'except')?.some((zone) => isWithin(query.name, zone)),
  )
  const last = ['forward', 'loop', 'kubernetes', 'hosts'].find((name) => pluginOf(block, name)) ?? 'errors'
  let cause = `plugin/${last}: no next plugin found`
  for (const address of plugin?.arguments.slice(1) ?? []) {
    const response = server.upstream?.(query, address, optionOf(plugin!, 'force_tcp') ? 'tcp' : 'udp') ?? SERVER_FAILURE
    if (typeof response !== 'string') return response
    cause = response
  }
  return fail(server, block, query, cause)
}

/** The search list of the Pod that sent the query. CoreDNS knows the Pod only with `pods verified`. */
function searchListOf(server: DnsServer, block: ServerBlock): readonly string[] {
  const plugin = pluginOf(block, 'kubernetes')
  const client = plugin && viewFor(server, plugin).pods?.find(({ ip }) => server.peer?.remote.startsWith(`${ip}:`))
  if (!client) return []
  const { zone } = zoneOptions(plugin)
  return [`${client.namespace}.svc.${zone}`, `svc.${zone}`, zone, ...(server.searchDomain ? [server.searchDomain] : [])]
}

/** The `autopath` plugin walks the client's search list on the server, and answers the first query with a CNAME. */
function autopath(server: DnsServer, block: ServerBlock, query: Query, next: Next): DnsResponse {
  const args = pluginOf(block, 'autopath')?.arguments ?? []
  const response = next(query)
  if (args.at(-1) !== '@kubernetes' || response.rcode !== 'NXDOMAIN' || !isInZones(query.name, args.slice(0, -1)))
    return response
  const [first, ...others] = searchListOf(server, block)
  if (first === undefined || !canonical(query.name).endsWith(`.${first}`)) return response
  const base = canonical(query.name).slice(0, -first.length)
  for (const name of [...others.map((domain) => `${base}${domain}.`), base]) {
    const found = next({ ...query, name })
    const alias = found.answer
      .slice(0, 1)
      .map(({ ttl }): ResourceRecord => ({ name: absolute(query.name), ttl, type: 'CNAME', data: name }))
    if (found.rcode === 'NOERROR') return { ...found, answer: [...alias, ...found.answer] }
  }
  return response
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

/** Ends a cycle of ExternalName Services and rewrite rules. */
const MAX_NESTED_LOOKUPS = 8

export function resolve(server: DnsServer, query: Query, depth = 0): DnsResponse {
  const { corefile, port = 53, peer, draw } = server
  const blocks = typeof corefile === 'string' ? parseCorefileCached(corefile) : corefile
  const block = blockFor(
    blocks.filter((one) => one.port === port),
    query.name,
  )
  if (!block) return REFUSED
  const lookup: Lookup = (next) => (depth < MAX_NESTED_LOOKUPS ? resolve(server, next, depth + 1) : SERVER_FAILURE)
  const plugin = pluginOf(block, 'kubernetes')
  const fromBackends: Next = (next) =>
    (plugin && fromCluster(server, plugin, next, lookup)) ?? forward(server, block, next)
  const fromHosts: Next = (next) => hosts(pluginOf(block, 'hosts'), next, fromBackends)
  const fromTemplates: Next = (next) => template(pluginsOf(block, 'template'), next, fromHosts)
  const searched: Next = (next) => autopath(server, block, next, fromTemplates)
  const rewritten: Next = (next) => rewrite(pluginsOf(block, 'rewrite'), next, searched)
  const response = loadBalance(server, block, query, cached(pluginOf(block, 'cache'), server.cache, query, rewritten))
  const line = peer && draw && logLine(pluginsOf(block, 'log'), query, response, peer, draw)
  if (line) server.log?.(line)
  return response
}

/** Memoized, because every server reads the same Corefile. */
const parseCorefileCached = memoizeByString(parseCorefile)
