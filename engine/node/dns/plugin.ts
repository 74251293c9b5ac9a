/** What the plugins of CoreDNS share: the handler type and the matching of zones. */
import { type DnsResponse, dnsResponse, isWithin, type Query } from '../../images/dns/message.ts'
import { type Directive, optionOf } from './corefile.ts'

/** The rest of the plugin chain. */
export type Next = (query: Query) => DnsResponse

export const SERVER_FAILURE: DnsResponse = { ...dnsResponse([], [], 'SERVFAIL'), flags: ['qr', 'rd'] }

/** A plugin without zones serves all names of its server block. */
export const isInZones = (name: string, zones: readonly string[]): boolean =>
  zones.length === 0 || zones.some((zone) => isWithin(name, zone))

export function fallsThrough(plugin: Directive, name: string): boolean {
  const zones = optionOf(plugin, 'fallthrough')
  return zones !== undefined && isInZones(name, zones)
}
