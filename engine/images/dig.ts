/**
 * `dig` and `getent hosts` in a container.
 *
 * Upstream: BIND 9.18's dig, musl's getent
 * Left out: multiple queries in one call, databases other than `hosts`.
 */

import type { CommandHost, Finished } from '../shell/command.ts'
import { type Asker, fileText, resolverConfig, reverseName } from './asker.ts'
import { type Answer, absolute, type Query, type RecordType, type ResourceRecord } from './dns/message.ts'
import { candidates, lookUp, type ResolverConfig } from './dns/resolver.ts'

const TYPES: readonly string[] = ['A', 'AAAA', 'CNAME', 'NS', 'PTR', 'SOA', 'SRV', 'TXT', 'MX']

interface Wanted {
  readonly name: string
  readonly type: RecordType
  readonly server: string | undefined
  readonly options: ReadonlySet<string>
}

function wantedOf(argv: readonly string[]): Wanted {
  const words = argv.slice(1)
  const backwards = words[words.indexOf('-x') + 1]
  const isReverse = words.includes('-x')
  const plain = words.filter((word, at) => !/^[+@-]/.test(word) && !/^-[xtp]$/.test(words[at - 1] ?? ''))
  const given = words[words.indexOf('-t') + 1]?.toUpperCase()
  const named = plain.map((word) => word.toUpperCase()).find((word) => TYPES.includes(word))
  const type = isReverse ? 'PTR' : words.includes('-t') ? given : named
  return {
    name: isReverse ? reverseName(backwards ?? '') : (plain.find((word) => !TYPES.includes(word.toUpperCase())) ?? '.'),
    type: (type ?? 'A') as RecordType,
    server: words.find((word) => word.startsWith('@'))?.slice(1),
    options: new Set(words.filter((word) => word.startsWith('+')).map((word) => word.slice(1))),
  }
}

const line = ({ name, ttl, type, data }: ResourceRecord): string => `${name}\t${ttl}\tIN\t${type}\t${data}\n`

const section = (title: string, records: readonly ResourceRecord[]): string =>
  records.length > 0 ? `;; ${title} SECTION:\n${records.map(line).join('')}\n` : ''

function whole(host: CommandHost, { type, options }: Wanted, server: string, asked: Query, answer: Answer): string {
  const count = [1, answer.answer.length, answer.authority.length, answer.additional.length]
  const [questions, answers, authority, additional] = count
  const id = Math.floor(host.draw('dig', asked.name, host.now()) * 65536)
  return [
    `\n; <<>> DiG 9.18.27 <<>> ${host.argv.slice(1).join(' ')}\n;; global options: +cmd\n;; Got answer:\n`,
    `;; ->>HEADER<<- opcode: QUERY, status: ${answer.rcode}, id: ${id}\n`,
    `;; flags: ${answer.flags.join(' ')}; QUERY: ${questions}, ANSWER: ${answers}, AUTHORITY: ${authority}, ADDITIONAL: ${additional}\n\n`,
    `;; QUESTION SECTION:\n;${asked.name}\t\tIN\t${type}\n\n`,
    section('ANSWER', answer.answer),
    section('AUTHORITY', answer.authority),
    section('ADDITIONAL', answer.additional),
    `;; Query time: 0 msec\n;; SERVER: ${server}#53(${server}) (${options.has('tcp') ? 'TCP' : 'UDP'})\n\n`,
  ].join('')
}

const names = ({ name, options }: Wanted, config: ResolverConfig): readonly string[] =>
  options.has('search') ? candidates(name, config) : [absolute(name)]

export function dig(host: Asker, command: CommandHost): Finished {
  const wanted = wantedOf(command.argv)
  const config = resolverConfig(host)
  const server = wanted.server ?? config.nameservers[0] ?? '127.0.0.1'
  const replies = names(wanted, config).map((name) => {
    const query: Query = { name, type: wanted.type }
    return { query, answer: host.ask?.(server, query) }
  })
  const best = replies.find(({ answer }) => (answer?.answer.length ?? 0) > 0) ?? replies.at(-1)!
  if (!best.answer)
    return { out: `;; communications error to ${server}#53: timed out\n;; no servers could be reached\n`, code: 9 }
  const { answer } = best.answer
  if (wanted.options.has('short')) return { out: answer.map(({ data }) => `${data}\n`).join('') }
  if (wanted.options.has('noall')) return { out: wanted.options.has('answer') ? answer.map(line).join('') : '' }
  return { out: whole(command, wanted, server, best.query, best.answer) }
}

const SILENCE: Answer = { rcode: 'SERVFAIL', flags: [], answer: [], authority: [], additional: [] }

/** Resolves a name to its first IP address through the search list. */
export function addressOf(host: Asker, name: string): string | undefined {
  const config = resolverConfig(host)
  const ask = (query: Query): Answer => host.ask?.(config.nameservers[0] ?? '', query) ?? SILENCE
  return lookUp(name, config, ask).addresses[0]
}

const NOT_FOUND = 2

/** /etc/hosts takes precedence over DNS. */
export function getent(host: Asker, { argv }: CommandHost): Finished {
  const [, database, name = ''] = argv
  if (database !== 'hosts') return { err: `getent: kubefold supports only the database "hosts"\n`, code: 1 }
  const lines = fileText(host, '/etc/hosts')
    .split('\n')
    .filter((text) => !text.startsWith('#'))
  const known = lines.map((text) => text.trim().split(/\s+/)).find((words) => words.includes(name))
  if (known) return { out: `${known[0]!.padEnd(15)}  ${known.slice(1).join(' ')}\n` }
  const address = addressOf(host, name)
  return address ? { out: `${address.padEnd(15)}  ${name}\n` } : { code: NOT_FOUND }
}
