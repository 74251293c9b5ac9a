/**
 * MySQL replication. A replica copies its source's data and rejects writes if it is configured with `super-read-only`.
 *
 * Upstream: MySQL 5.7
 * Left out: replication lag, binary log positions, replication filters.
 */
import { timestamp } from '../../std/time.ts'
import { isFetchFailure, type ProgramHost } from '../program.ts'
import type { Databases } from './database.ts'

export interface Following {
  /** The source host from CHANGE MASTER TO. */
  readonly source?: string
  readonly isFollowing?: boolean
}

const CONFIGURATIONS = '/etc/mysql/conf.d'

/** Reads the server's option files: `{ 'server-id': '100', 'super-read-only': '' }`. */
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

/** Evaluates a system variable such as `@@server_id`, or `NOW()`. Returns undefined for unknown names. */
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

/** Parses a replication statement. Returns undefined for other statements. */
export function orderIn(sql: string): Following | undefined {
  const [, source] = TOLD_WHOM.exec(sql) ?? []
  if (source !== undefined) return { source }
  const [, verb] = BEGINS.exec(sql) ?? []
  return verb === undefined ? undefined : { isFollowing: verb.toLowerCase() === 'start' }
}

/** The query parameter that requests a full dump. */
export const ALL = 'all'

/** Fetches the source's data. Returns undefined if replication is stopped or the source is unreachable. */
export function caughtUp({ source, isFollowing }: Following, host: ProgramHost): Databases | undefined {
  if (!source || !isFollowing) return undefined
  const local = `${source}:3306`
  const request = { method: 'GET', path: `/?${ALL}=1&u=root`, headers: [], body: '', remote: '127.0.0.1:50000', local }
  const answer = host.fetch(source, 3306, request)
  return isFetchFailure(answer) || answer.code !== 200 ? undefined : (JSON.parse(answer.body) as Databases)
}
