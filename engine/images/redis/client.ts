/**
 * redis-cli: runs one command from its arguments, or an interactive prompt.
 *
 * Left out: options other than `-h` and `-p`.
 */
import { conversing } from '../conversation.ts'
import type { ProgramHost, ProgramOutput } from '../program.ts'
import { PORT } from './server.ts'

const WITH_VALUE = ['-h', '-p', '-a', '-n', '--user', '--pass']

interface Call {
  readonly server: string
  readonly port: number
  readonly words: readonly string[]
}

function called({ argv }: ProgramHost): Call {
  let [server, port, rest] = ['127.0.0.1', PORT, argv.slice(1)]
  while (rest[0]?.startsWith('-')) {
    if (rest[0] === '-h') server = rest[1] ?? server
    if (rest[0] === '-p') port = Number(rest[1])
    rest = rest.slice(WITH_VALUE.includes(rest[0]) ? 2 : 1)
  }
  return { server, port, words: rest }
}

function ask({ server, port }: Call, line: string, host: ProgramHost): ProgramOutput {
  const local = `${server}:${port}`
  const path = `/?c=${encodeURIComponent(line)}${host.isAtTerminal ? '&t=1' : ''}`
  const request = { method: 'GET', path, headers: [], body: '', remote: '127.0.0.1:50000', local }
  const answer = host.fetch(server, port, request)
  return 'error' in answer
    ? { stderr: `Could not connect to Redis at ${local}: Connection refused\n` }
    : { stdout: answer.body }
}

const quoted = (words: readonly string[]): string =>
  words.map((word) => (/\s/.test(word) ? `"${word}"` : word)).join(' ')

export const redisCli = conversing<Call>({
  begin: (host) => {
    const call = called(host)
    if (call.words.length === 0) return { state: call }
    const said = ask(call, quoted(call.words), host)
    return { ...said, exit: said.stderr ? 1 : 0 }
  },
  prompt: ({ server, port }) => `${server}:${port}> `,
  hear: (call, line, host) => {
    if (/^\s*(?:quit|exit)\s*$/i.test(line)) return [call, { exit: 0 }]
    return [call, line.trim() === '' ? {} : ask(call, line, host)]
  },
})
