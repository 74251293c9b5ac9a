/**
 * The CoreDNS `template` plugin, which answers matching queries with fixed records or a response code.
 *
 * Upstream: coredns/coredns, plugin/template
 * Left out: template actions other than `{{ .Name }}`; following a CNAME in the answer.
 */
import {
  absolute,
  type DnsResponse,
  dnsResponse,
  type Query,
  type Rcode,
  type RecordType,
  type ResourceRecord,
} from '../../images/dns/message.ts'
import { matchesRe2 } from '../../lang/regexp/lazy-re2.ts'
import { type Directive, optionOf } from './corefile.ts'
import { fallsThrough, isInZones, type Next, SERVER_FAILURE } from './plugin.ts'

const NAME = /\{\{ *\.Name *\}\}/g

const RECORD = /^(\S+)\s+(?:(\d+)\s+)?(?:IN\s+)?([A-Z]+)\s+(.+)$/

const RCODES: readonly string[] = ['NOERROR', 'NXDOMAIN', 'SERVFAIL', 'REFUSED']

const valuesOf = ({ block }: Directive, option: string): readonly string[] =>
  block.filter(({ name }) => name === option).flatMap((line) => line.arguments)

const rcodeOf = (plugin: Directive): string => optionOf(plugin, 'rcode')?.[0] ?? 'NOERROR'

export const isPlainTemplate = (plugin: Directive): boolean =>
  RCODES.includes(rcodeOf(plugin)) &&
  valuesOf(plugin, 'answer')
    .map((text) => text.replace(NAME, 'name.'))
    .every((text) => !text.includes('{{') && RECORD.test(text))

function recordOf(text: string, queried: string): ResourceRecord {
  const [, name = '', ttl = '3600', type, data = ''] = RECORD.exec(text.replace(NAME, () => queried)) ?? []
  return { name: absolute(name), ttl: Number(ttl), type: type as RecordType, data }
}

export function template(plugins: readonly Directive[], query: Query, next: Next): DnsResponse {
  const name = absolute(query.name).toLowerCase()
  for (const plugin of plugins.filter(isPlainTemplate)) {
    const [, type, ...zones] = plugin.arguments
    if ((type !== 'ANY' && type !== query.type) || !isInZones(name, zones)) continue
    const patterns = valuesOf(plugin, 'match')
    if (patterns.length === 0 || patterns.some((pattern) => matchesRe2(name, pattern)))
      return dnsResponse(
        valuesOf(plugin, 'answer').map((text) => recordOf(text, name)),
        [],
        rcodeOf(plugin) as Rcode,
      )
    if (!fallsThrough(plugin, name)) return SERVER_FAILURE
  }
  return next(query)
}
