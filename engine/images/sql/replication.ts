/**
 * How a MySQL server follows another one: it has what that one has, and takes no changes of its own where its configuration says so.
 *
 * Upstream: MySQL 5.7
 * Left out: that a replica is late; positions in the source's log; filters.
 */
import { timestamp } from '../../std/time.ts'
import { isFetchFailure, type ProgramHost } from '../program.ts'
import type { Databases } from './database.ts'

export interface Following {
  /** Whom it was told to follow. */
  readonly source?: string
  readonly isFollowing?: boolean
}

const CONFIGURATIONS = '/etc/mysql/conf.d'

/** What stands in the server's files, by name: `{ 'server-id': '100', 'super-read-only': '' }`. */
export function settingsIn(host: ProgramHost): Readonly<Record<string, string>> {
  const names = host.files().list(CONFIGURATIONS)
  const texts = Array.isArray(names) ? names.map((name) => host.files().read(`${CONFIGURATIONS}/${name}`)) : []
  const lines = texts.flatMap((text) => (typeof text === 'string' ? text.split('\n') : []))
  const pairs = lines.flatMap((line) => {
    const [, name, value = ''] = /^\s*([a-z][\w-]*)\s*(?:=\s*(.*?)\s*)?$/.exec(line) ?? []
    return name === undefined ? [] : [[name.replaceAll('_', '-'), value] as const]
  })
  return Object.fromEntries(pairs)
}

/** `@@server_id`, `NOW()`; undefined for what nobody knows. */
export function variableOf(name: string, host: ProgramHost): string | undefined {
  const wanted = name.toLowerCase().replace(/^@@(?:global\.|session\.)?/, '')
  if (wanted === 'now()') return timestamp(host.now()).slice(0, 19).replace('T', ' ')
  if (wanted === 'hostname') return host.hostname
  const settings = settingsIn(host)
  if (wanted === 'server_id') return settings['server-id'] ?? '1'
  return wanted.endsWith('read_only') ? String(Number('super-read-only' in settings)) : undefined
}

const TOLD_WHOM = /^\s*change\s+(?:master|replication\s+source)\s+to\b.*?\b(?:master|source)_host\s*=\s*'([^']*)'/is
const BEGINS = /^\s*(start|stop)\s+(?:slave|replica)\s*$/i

/** What a statement says about following; undefined when it is about something else. */
export function orderIn(sql: string): Following | undefined {
  const [, source] = TOLD_WHOM.exec(sql) ?? []
  if (source !== undefined) return { source }
  const [, verb] = BEGINS.exec(sql) ?? []
  return verb === undefined ? undefined : { isFollowing: verb.toLowerCase() === 'start' }
}

/** Asks for everything. */
export const ALL = 'all'

/** What the source has, as long as it can be reached; undefined when there is nothing new. */
export function caughtUp({ source, isFollowing }: Following, host: ProgramHost): Databases | undefined {
  if (!source || !isFollowing) return undefined
  const local = `${source}:3306`
  const request = { method: 'GET', path: `/?${ALL}=1&u=root`, headers: [], body: '', remote: '127.0.0.1:50000', local }
  const answer = host.fetch(source, 3306, request)
  return isFetchFailure(answer) || answer.code !== 200 ? undefined : (JSON.parse(answer.body) as Databases)
}
