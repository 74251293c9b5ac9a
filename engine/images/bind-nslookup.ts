/**
 * BIND's `nslookup`, used in images that also have dig. It walks the search list and prints only the final result,
 * whereas the busybox version prints every query.
 *
 * Upstream: BIND 9.18's nslookup
 * Left out: interactive mode, options other than `-type`.
 */

import type { Finished } from '../shell/command.ts'
import { type Asker, resolverConfig, reverseName } from './asker.ts'
import { type Answer, absolute, type Query, type RecordType, type ResourceRecord } from './dns/message.ts'
import { candidates, type ResolverConfig } from './dns/resolver.ts'

const bare = (name: string): string => name.replace(/(.)\.$/, '$1')

const SOA_FIELDS = ['origin', 'mail addr', 'serial', 'refresh', 'retry', 'expire', 'minimum']

const soaText = (data: string): string =>
  data
    .split(' ')
    .map((value, at) => `\t${SOA_FIELDS[at]} = ${bare(value)}\n`)
    .join('')

const WORDS: Partial<Record<RecordType, string>> = {
  CNAME: 'canonical name',
  MX: 'mail exchanger',
  NS: 'nameserver',
  PTR: 'name',
  SRV: 'service',
  TXT: 'text',
}

function recordText({ name, type, data }: ResourceRecord): string {
  if (type === 'A' || type === 'AAAA') return `Name:\t${bare(name)}\nAddress: ${data}\n`
  return type === 'SOA' ? `${bare(name)}\n${soaText(data)}` : `${bare(name)}\t${WORDS[type]} = ${data}\n`
}

const textOf = ({ answer }: Answer): string => answer.map(recordText).join('')

interface Wanted {
  readonly name: string
  readonly server: string | undefined
  /** When undefined, both A and AAAA records are queried. */
  readonly type: RecordType | undefined
}

function wantedOf(argv: readonly string[]): Wanted {
  const [name = '', server] = argv.slice(1).filter((word) => !word.startsWith('-'))
  const type = argv.map((word) => /^-(?:q|qt|query|querytype|ty|type)=(\w+)$/i.exec(word)?.[1]).find(Boolean)
  return { name, server, type: type?.toUpperCase() as RecordType | undefined }
}

const ADDRESS = /^\d+\.\d+\.\d+\.\d+$/

/** The target at the end of the CNAME chain. */
const endOf = ({ answer }: Answer, name: string): string =>
  answer.filter(({ type }) => type === 'CNAME').at(-1)?.data ?? name

/** A name with at least `ndots` dots is queried as is, without the search list. */
function namesFor(name: string, config: ResolverConfig): readonly string[] {
  const [first = '', ...others] = candidates(name, config)
  return first === absolute(name) ? [first] : [first, ...others]
}

type Ask = (query: Query) => Answer | undefined

/** Returns the first response that is not NXDOMAIN, or else the last one. */
function firstFound(ask: Ask, names: readonly string[], type: RecordType): readonly [string, Answer | undefined] {
  for (const name of names) {
    const answer = ask({ name, type })
    if (answer?.rcode !== 'NXDOMAIN' || name === names.at(-1)) return [name, answer]
  }
  return ['', undefined]
}

/** Formats the result for an existing name. The AAAA query follows the A response. */
function found(ask: Ask, { name, type }: Wanted, full: string, answer: Answer): string {
  const source = answer.flags.includes('aa') ? '' : 'Non-authoritative answer:\n'
  const end = endOf(answer, full)
  const newer = type ? undefined : ask({ name: end, type: 'AAAA' })
  const records = textOf(answer) + (newer ? textOf(newer) : '')
  return source + (records || `*** Can't find ${type ? name : bare(end)}: No answer\n`)
}

function backwards(ask: Ask, address: string): Finished {
  const name = reverseName(address)
  const answer = ask({ name, type: 'PTR' })
  if (answer?.rcode === 'NOERROR') return { out: `${textOf(answer)}\n` }
  return { out: `** server can't find ${bare(name)}: ${answer?.rcode ?? 'SERVFAIL'}\n\n`, code: 1 }
}

const silence = (server: string): Finished => ({
  out: `${`;; communications error to ${server}#53: timed out\n`.repeat(3)};; no servers could be reached\n\n`,
  code: 1,
})

export function bindNslookup(host: Asker, argv: readonly string[]): Finished {
  const wanted = wantedOf(argv)
  if (wanted.name === '')
    return { err: 'nslookup: kubefold does not support interactive mode; pass the name as an argument\n', code: 1 }
  const config = resolverConfig(host)
  const server = wanted.server ?? config.nameservers[0] ?? '127.0.0.1'
  const ask: Ask = (query) => host.ask?.(server, { ...query, name: absolute(query.name) })
  if (ADDRESS.test(wanted.name)) return backwards(ask, wanted.name)
  const [full, answer] = firstFound(ask, namesFor(wanted.name, config), wanted.type ?? 'A')
  if (!answer) return silence(server)
  const head = `Server:\t\t${server}\nAddress:\t${server}#53\n\n`
  if (answer.rcode !== 'NOERROR')
    return { out: `${head}** server can't find ${bare(full)}: ${answer.rcode}\n\n`, code: 1 }
  return { out: `${head}${found(ask, wanted, full, answer)}\n` }
}
