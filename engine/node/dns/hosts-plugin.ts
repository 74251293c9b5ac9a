/**
 * The CoreDNS `hosts` plugin, which answers from entries in the format of /etc/hosts.
 *
 * Upstream: coredns/coredns, plugin/hosts
 */
import { absolute, canonical, type DnsResponse, dnsResponse, type Query } from '../../images/dns/message.ts'
import { type Directive, optionOf } from './corefile.ts'
import { fallsThrough, isInZones, type Next, SERVER_FAILURE } from './plugin.ts'

const DEFAULT_TTL = 3600

const reverseName = (address: string): string => `${address.split('.').toReversed().join('.')}.in-addr.arpa`

/** Without `fallthrough`, an unknown name gets SERVFAIL, even if a later plugin knows it. */
export function hosts(plugin: Directive | undefined, query: Query, next: Next): DnsResponse {
  const isReverse = query.type === 'PTR'
  if (!plugin || (!isReverse && !isInZones(query.name, plugin.arguments.slice(1)))) return next(query)
  const name = canonical(query.name)
  const ttl = Number(optionOf(plugin, 'ttl')?.[0] ?? DEFAULT_TTL)
  const answer = (values: readonly string[]) =>
    dnsResponse(values.map((data) => ({ name: absolute(query.name), ttl, type: query.type, data })))
  const entries = plugin.block.filter((line) => /[.:]/.test(line.name))
  if (isReverse) {
    const names = entries.filter((line) => reverseName(line.name) === name).flatMap((line) => line.arguments)
    return names.length === 0 || optionOf(plugin, 'no_reverse') ? next(query) : answer(names.map(absolute))
  }
  const addresses = entries.filter((line) => line.arguments.map(canonical).includes(name)).map((line) => line.name)
  if (addresses.length === 0) return fallsThrough(plugin, name) ? next(query) : SERVER_FAILURE
  return answer(addresses.filter((address) => query.type === (address.includes(':') ? 'AAAA' : 'A')))
}
