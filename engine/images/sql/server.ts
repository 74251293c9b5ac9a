/**
 * A SQL server that stores its tables in a file in its data directory, so the data lives as long as the underlying
 * volume. Clients use a simplified protocol on top of HTTP.
 *
 * Left out: multiple accounts, PostgreSQL replication, the real wire protocols.
 */

import { queryOf } from '../../std/http.ts'
import { isProblem } from '../file-tree.ts'
import { environmentOf, type Program, type ProgramHost, type ProgramInput, type ProgramOutput } from '../program.ts'
import { plain } from '../web-server.ts'
import { carryOut, type Databases, type Result } from './database.ts'
import { ALL, caughtUp, type Following, orderIn, settingsIn, variableOf } from './replication.ts'
import { readStatement } from './statement.ts'

export interface Product {
  readonly port: number
  readonly isMysql: boolean
  readonly directory: string
  readonly ready: string
  /** The first start requires one of these environment variables to configure authentication. */
  readonly needs: readonly string[]
  readonly complains: string
  /** The environment variables for the initial database, its owner and the password. */
  readonly names: { readonly database: string; readonly user: string; readonly password: string }
  readonly databases: readonly string[]
  readonly owner: string
}

interface Kept extends Following {
  readonly databases: Databases
  readonly owner: string
  /** An empty password accepts any password. */
  readonly password: string
}

/** `PGDATA` overrides the directory, which is needed when the mounted volume is not empty. */
const directoryOf = ({ directory }: Product, host: ProgramHost): string => environmentOf(host, 'PGDATA') ?? directory

const fileOf = (product: Product, host: ProgramHost): string => `${directoryOf(product, host)}/kubefold.json`

function keep(product: Product, kept: Kept, host: ProgramHost): void {
  const parts = directoryOf(product, host).split('/').slice(1)
  for (const at of parts.keys()) host.files().makeDirectory(`/${parts.slice(0, at + 1).join('/')}`)
  if (product.isMysql) host.files().makeDirectory(`${directoryOf(product, host)}/mysql`)
  host.files().write(fileOf(product, host), JSON.stringify(kept))
}

/** Loads existing data or initializes a new data directory. Returns undefined if authentication is not configured. */
function begun(product: Product, host: ProgramHost): Kept | undefined {
  const known = host.files().read(fileOf(product, host))
  if (!isProblem(known)) return JSON.parse(known) as Kept
  if (!product.needs.some((name) => environmentOf(host, name) !== undefined)) return undefined
  const { database, user, password } = product.names
  const owner = environmentOf(host, user) ?? product.owner
  const own = environmentOf(host, database) ?? (product.isMysql ? [] : owner)
  const names = [...product.databases, ...[own].flat()]
  const databases = Object.fromEntries(names.map((name) => [name, {}]))
  const fresh = { databases, owner, password: environmentOf(host, password) ?? '' }
  keep(product, fresh, host)
  return fresh
}

function begin(product: Product, host: ProgramHost): readonly [Kept | null, ProgramOutput] {
  const { port, ready, complains } = product
  if (host.isListening(port)) return [null, { stderr: `port ${port} is in use\n`, exit: 1 }]
  const kept = begun(product, host)
  return kept ? [kept, { listens: [port], stdout: `${ready}\n` }] : [null, { stderr: complains, exit: 1 }]
}

const READ_ONLY: Result = { problem: { what: 'read only' } }

/** Executes a statement and returns the new state. */
function carriedOut(
  product: Product,
  kept: Kept,
  sql: string,
  used: string,
  host: ProgramHost,
): readonly [Kept, Result] {
  const order = product.isMysql ? orderIn(sql) : undefined
  if (order)
    return [
      { ...kept, ...order },
      { done: 'update', count: 0 },
    ]
  const variables = (name: string) => (product.isMysql ? variableOf(name, host) : undefined)
  const [databases, result] = carryOut(kept.databases, used, readStatement(sql, product.isMysql, variables))
  if (databases === kept.databases) return [kept, result]
  return 'super-read-only' in settingsIn(host) ? [kept, READ_ONLY] : [{ ...kept, databases }, result]
}

/** `/?q=select…&d=shop&u=root&p=…` */
function answer(product: Product, before: Kept, input: Extract<ProgramInput, { type: 'http' }>, host: ProgramHost) {
  const query = queryOf(input.request)
  const databases = caughtUp(before, host)
  const kept = databases ? { ...before, databases } : before
  const isKnown = query.get('u') === kept.owner && (kept.password === '' || query.get('p') === kept.password)
  if (!isKnown) return [kept, { response: plain('', 403) }] as const
  if (query.has(ALL)) return [kept, { response: plain(JSON.stringify(kept.databases)) }] as const
  const [next, result] = carriedOut(product, kept, query.get('q') ?? '', query.get('d') ?? '', host)
  if (next !== before) keep(product, next, host)
  return [next, { response: plain(JSON.stringify(result)) }] as const
}

export const databaseServer = (product: Product): Program<Kept | null> => ({
  run: (kept, input, host) => {
    if (!kept) return begin(product, host)
    if (input.type === 'signal') return [kept, { exit: 0 }]
    return input.type === 'http' ? answer(product, kept, input, host) : [kept, {}]
  },
})
