/** Shared code for SQL clients: sending statements to a server and parsing options. */
import type { ProgramHost, ProgramOutput } from '../program.ts'
import type { Result } from './database.ts'

export interface Caller {
  readonly server: string
  readonly port: number
  readonly user: string
  readonly password: string
  readonly database: string
}

export interface Conversation {
  readonly caller: Caller
  /** The buffered lines of an incomplete statement. */
  readonly pending: string
}

export type Answer = Result | { readonly denied: true } | { readonly unreached: string }

export function askDatabase(caller: Caller, sql: string, host: ProgramHost): Answer {
  const { server, port, user, password, database } = caller
  const fields = Object.entries({ q: sql, u: user, p: password, d: database })
  const path = `/?${fields.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join('&')}`
  const local = `${server}:${port}`
  const request = { method: 'GET', path, headers: [], body: '', remote: '127.0.0.1:50000', local }
  const answer = host.fetch(server, port, request)
  if ('error' in answer) return { unreached: answer.error }
  return answer.code === 403 ? { denied: true } : (JSON.parse(answer.body) as Result)
}

/** Runs statements in order and stops at the first error. */
export function inTurn(
  caller: Caller,
  statements: readonly string[],
  ask: (caller: Caller, statement: string) => readonly [Answer, ProgramOutput],
): readonly [Caller, ProgramOutput] {
  let [now, stdout] = [caller, '']
  for (const statement of statements.filter((text) => text.trim() !== '')) {
    const [answer, output] = ask(now, statement)
    stdout += output.stdout ?? ''
    if (output.stderr) return [now, { ...output, stdout }]
    if ('uses' in answer) now = { ...now, database: answer.uses }
  }
  return [now, { stdout }]
}

/** Parses short and long options (`-uroot`, `-u root`, `--user=root`) and returns the operands separately. */
export function optionsIn(
  argv: readonly string[],
  withValue: Readonly<Record<string, string>>,
): { readonly given: Readonly<Record<string, string>>; readonly rest: readonly string[] } {
  const given: Record<string, string> = {}
  const rest: string[] = []
  for (let at = 1; at < argv.length; at++) {
    const word = argv[at]!
    const [, long, value] = /^--([\w-]+)(?:=(.*))?$/s.exec(word) ?? []
    const name = long ?? (/^-\w/.test(word) ? withValue[word[1]!] : undefined)
    if (name === undefined) {
      if (!word.startsWith('-')) rest.push(word)
    } else if (long !== undefined)
      given[name] = value ?? (Object.values(withValue).includes(name) ? (argv[++at] ?? '') : '')
    else given[name] = word.length > 2 ? word.slice(2) : (argv[++at] ?? '')
  }
  return { given, rest }
}
