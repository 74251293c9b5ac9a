/**
 * The `psql` command-line client.
 *
 * Upstream: PostgreSQL 17
 * Left out: options other than host, port, user, database and `--command`; meta-commands other than \q, \c, \l and \dt.
 */
import { conversing } from '../conversation.ts'
import { environmentOf, type ProgramHost, type ProgramOutput } from '../program.ts'
import { type Answer, askDatabase, type Caller, type Conversation, inTurn, optionsIn } from './asking.ts'
import type { Problem, Result } from './database.ts'

const LETTERS = { U: 'username', h: 'host', p: 'port', d: 'dbname', c: 'command' }

function callerOf(host: ProgramHost): Caller & { readonly command?: string } {
  const { given, rest } = optionsIn(host.argv, LETTERS)
  const from = (name: string) => environmentOf(host, name)
  const user = given.username ?? rest[1] ?? from('PGUSER') ?? (host.user.uid === 0 ? 'root' : 'postgres')
  return {
    server: given.host ?? from('PGHOST') ?? LOCAL,
    port: Number(given.port ?? from('PGPORT') ?? 5432),
    user,
    // Local connections need no password.
    password: from('PGPASSWORD') ?? (given.host ? '' : (from('POSTGRES_PASSWORD') ?? '')),
    database: given.dbname ?? rest[0] ?? from('PGDATABASE') ?? user,
    ...(given.command !== undefined && { command: given.command }),
  }
}

const WORDS: Readonly<Record<Problem['what'], (name: string) => string>> = {
  'no database': () => 'no database is open',
  'unknown database': (name) => `database "${name}" does not exist`,
  'database exists': (name) => `database "${name}" already exists`,
  'unknown table': (name) => `relation "${name}" does not exist`,
  'table exists': (name) => `relation "${name}" already exists`,
  'unknown column': (name) => `column "${name}" does not exist`,
  'wrong count': () => 'INSERT has more expressions than target columns',
  'read only': () => 'cannot execute this statement in a read-only transaction',
  'not understood': () => 'syntax error, or kubefold does not support this statement',
}

const rowsOf = (count: number): string => `(${count} ${count === 1 ? 'row' : 'rows'})`

const centred = (text: string, width: number): string =>
  text.padStart(text.length + Math.floor((width - text.length) / 2)).padEnd(width)

const isNumeric = (cells: readonly (string | null)[]): boolean =>
  cells.every((cell) => cell === null || /^-?\d+(\.\d+)?$/.test(cell))

function table({ columns, rows }: Extract<Result, { readonly columns: readonly string[] }>): string {
  const widths = columns.map((name, at) => Math.max(name.length, ...rows.map((row) => (row[at] ?? '').length)))
  const right = columns.map((_name, at) => rows.length > 0 && isNumeric(rows.map((row) => row[at]!)))
  const cell = (value: string | null, at: number) =>
    right[at] ? (value ?? '').padStart(widths[at]!) : (value ?? '').padEnd(widths[at]!)
  const lines = rows.map((row) => ` ${row.map(cell).join(' | ')}`.trimEnd())
  const head = ` ${columns.map((name, at) => centred(name, widths[at]!)).join(' | ')} `
  return `${[head, widths.map((width) => '-'.repeat(width + 2)).join('+'), ...lines, rowsOf(rows.length)].join('\n')}\n\n`
}

const DONE: Readonly<Record<string, (count: number) => string>> = {
  insert: (count) => `INSERT 0 ${count}`,
  update: (count) => `UPDATE ${count}`,
  delete: (count) => `DELETE ${count}`,
}

const LOCAL = '127.0.0.1'

/** Without a host, psql connects through the Unix socket. */
function failure({ server, port }: Caller, why: string): ProgramOutput {
  const place = server === LOCAL ? 'on socket "/var/run/postgresql/.s.PGSQL.5432"' : `at "${server}", port ${port}`
  return { stderr: `psql: error: connection to server ${place} failed: ${why}\n`, exit: 2 }
}

const UNREACHED = {
  here: 'No such file or directory\n\tIs the server running locally and accepting connections on that socket?',
  there: 'Connection refused\n\tIs the server running on that host and accepting TCP/IP connections?',
}

function told(answer: Answer, caller: Caller): ProgramOutput {
  const { server, user, database } = caller
  if ('unreached' in answer) return failure(caller, server === LOCAL ? UNREACHED.here : UNREACHED.there)
  if ('denied' in answer) {
    const isUnknown = user === 'root'
    const why = isUnknown ? `role "${user}" does not exist` : `password authentication failed for user "${user}"`
    return failure(caller, `FATAL:  ${why}`)
  }
  if ('problem' in answer) {
    const { what } = answer.problem
    if (what === 'no database') return failure(caller, `FATAL:  database "${database}" does not exist`)
    return { stderr: `ERROR:  ${WORDS[what]('name' in answer.problem ? answer.problem.name : '')}\n` }
  }
  if ('columns' in answer) return { stdout: table(answer) }
  if ('uses' in answer) return { stdout: `You are now connected to database "${answer.uses}" as user "${user}".\n` }
  return { stdout: `${DONE[answer.done]?.(answer.count) ?? answer.done.toUpperCase()}\n` }
}

type Rows = Extract<Result, { readonly columns: readonly string[] }>

/** Meta-commands, each with its SQL equivalent and an optional formatter. */
const BACKSLASHES: readonly (readonly [pattern: RegExp, sql: string, show?: (rows: Rows, caller: Caller) => string])[] =
  [
    [/^\\c(?:onnect)? +(\S+)$/, 'use $1'],
    [
      /^\\l$/,
      'show databases',
      ({ rows }, { user }) =>
        titled(
          'List of databases',
          ['Name', 'Owner'],
          rows.map(([name = null]) => [name, user]),
        ),
    ],
    [
      /^\\dt$/,
      'show tables',
      ({ rows }, { user }) =>
        rows.length === 0
          ? 'Did not find any tables.\n'
          : titled(
              'List of tables',
              ['Schema', 'Name', 'Type', 'Owner'],
              rows.map(([name = null]) => ['public', name, 'table', user]),
            ),
    ],
  ]

function titled(title: string, columns: readonly string[], rows: Rows['rows']): string {
  const text = table({ columns, rows })
  return `${centred(title, text.indexOf('\n')).trimEnd()}\n${text}`
}

/** Applies PostgreSQL's names for unnamed columns. */
const renamed = (answer: Answer): Answer =>
  'columns' in answer
    ? {
        ...answer,
        columns: answer.columns.map((name) => (name === 'count(*)' ? 'count' : /^\d/.test(name) ? '?column?' : name)),
      }
    : answer

const obey = (caller: Caller, sql: string, host: ProgramHost) =>
  inTurn(caller, sql.split(';'), (now, statement) => {
    const own = BACKSLASHES.find(([pattern]) => pattern.test(statement.trim()))
    const answer = renamed(askDatabase(now, own ? statement.trim().replace(own[0], own[1]) : statement, host))
    return [answer, own?.[2] && 'columns' in answer ? { stdout: own[2](answer, now) } : told(answer, now)]
  })

export const psql = conversing<Conversation>({
  begin: (host) => {
    const { command, ...caller } = callerOf(host)
    const [, reached] = obey(caller, 'show tables', host)
    if (reached.stderr) return { ...reached, stdout: '' }
    if (command === undefined) return { state: { caller, pending: '' }, says: 'psql (17.6)\nType "help" for help.\n\n' }
    const [, output] = obey(caller, command, host)
    return { ...output, exit: output.stderr ? 1 : 0 }
  },
  prompt: ({ caller: { database }, pending }) => `${database}${pending === '' ? '=' : '-'}# `,
  hear: ({ caller, pending }, line, host) => {
    const sql = `${pending}${line}\n`
    if (/^\s*(?:exit|quit|\\q)\s*;?\s*$/i.test(sql)) return [{ caller, pending: '' }, { exit: 0 }]
    if (sql.trim() !== '' && !/;\s*$/.test(sql) && !sql.startsWith('\\')) return [{ caller, pending: sql }, {}]
    const [now, { exit: _, ...output }] = obey(caller, sql, host)
    return [{ caller: now, pending: '' }, output]
  },
})
