/** redis-cli: runs one command from its arguments, or an interactive prompt. */

import { REFUSED_EXIT_CODE, refusalCount } from '../../std/notice.ts'
import { getEnv, type ProgramHost, type ProgramOutput } from '../program.ts'
import { replProgram } from '../repl.ts'
import { passwordHeaders } from './authentication.ts'
import { type Invocation, parseInvocation } from './client-options.ts'
import { joinWords, splitWords } from './words.ts'

function sendCommand({ server, port, password }: Invocation, line: string, host: ProgramHost): ProgramOutput {
  const local = `${server}:${port}`
  const path = `/?c=${encodeURIComponent(line)}${host.isAtTerminal && !host.argv.includes('--raw') ? '&t=1' : ''}`
  const request = {
    method: 'GET',
    path,
    headers: passwordHeaders(password),
    body: '',
    remote: '127.0.0.1:50000',
    local,
  }
  const refusals = refusalCount()
  const response = host.fetch(server, port, request)
  if ('error' in response)
    return { stderr: `Could not connect to Redis at ${local}: ${CONNECT_ERRORS[response.error]}\n`, exit: 1 }
  return refusalCount() > refusals
    ? { stderr: `${response.body.trimEnd()}\n`, exit: REFUSED_EXIT_CODE }
    : { stdout: response.body }
}

const CONNECT_ERRORS = {
  refused: 'Connection refused',
  timeout: 'Connection timed out',
  unreachable: 'No route to host',
  'no-such-host': 'Name or service not known',
}

const PASSWORD_WARNING =
  "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n"

/** A wrong password is only a warning. The output has an exit code if the server's model lacks the user. */
function authenticate(call: Invocation, host: ProgramHost): ProgramOutput {
  if (!call.password) return {}
  const command = joinWords(['AUTH', ...(call.user === undefined ? [] : [call.user]), call.password])
  const output = sendCommand(call, command, { ...host, isAtTerminal: false })
  if (output.exit === REFUSED_EXIT_CODE) return output
  const reply = output.stdout?.trim()
  return reply && reply !== 'OK' ? { stderr: `AUTH failed: ${reply}\n` } : {}
}

export const redisCli = replProgram<Invocation>({
  begin: (host) => {
    const parsed = parseInvocation(host.argv)
    if ('error' in parsed) return { stderr: parsed.error, exit: 1 }
    const given = parsed.value
    const password = given.password || getEnv(host, 'REDISCLI_AUTH')
    const call = { ...given, ...(password && { password }) }
    const warning = given.password && !host.argv.includes('--no-auth-warning') ? PASSWORD_WARNING : ''
    const login = authenticate(call, host)
    const warnings = parsed.warning + warning + (login.stderr ?? '')
    if (login.exit !== undefined) return { stderr: warnings, exit: login.exit }
    if (call.args.length === 0) return { state: call, warnings }
    const output = sendCommand(call, joinWords(call.args), host)
    return { exit: 0, ...output, stderr: warnings + (output.stderr ?? '') }
  },
  prompt: ({ server, port }) => `${server}:${port}> `,
  evaluate: (call, line, host) => {
    if (/^\s*(?:quit|exit)\s*$/i.test(line)) return [call, { exit: 0 }]
    if (line.trim() === '') return [call, {}]
    const { exit: _, ...output } = sendCommand(call, line, host)
    const hasNewPassword = /^\s*(?:auth|config set requirepass)\s/i.test(line) && output.stdout === 'OK\n'
    return [hasNewPassword ? { ...call, password: splitWords(line).at(-1)! } : call, output]
  },
})
