/**
 * The command line of redis-cli. As in the real program, a later option overrides an earlier one, and a URI sets only the parts that it has.
 *
 * Upstream: `parseOptions` in src/redis-cli.c, and `parseRedisUri` in src/cli_common.c.
 * Left out: options other than `-h`, `-p`, `-a`, `-u`, `--user`, `--pass` and `--raw`.
 */

import { ignoredOptionsWarning } from '../../shell/options/not-modelled.ts'
import { decodePercent } from '../../std/http.ts'
import { PORT } from './server.ts'

export interface Invocation {
  readonly server: string
  readonly port: number
  readonly args: readonly string[]
  readonly user?: string
  readonly password?: string
}

/** `warning` names the parts of a URI that are not modelled. */
type Parsed<Value> = { readonly value: Value; readonly warning: string } | { readonly error: string }

const WITH_VALUE = ['-h', '-p', '-a', '-n', '-u', '--user', '--pass']

const URI =
  /^redis(?<tls>s)?:\/\/(?:(?:(?<user>[^:@]*):)?(?<password>[^@]*)@)?(?:\[(?<ipv6>[^\]]*)\]|(?<name>[^:/]*))(?::(?<port>[^/]*))?(?:\/(?<database>.*))?/is

/** A text that starts with no digit is 0. */
const atoi = (text: string): number => Number.parseInt(text, 10) || 0

/** Reads `redis://[[USER:]PASSWORD@][HOST[:PORT]][/DATABASE]`. */
function parseUri(uri: string): Parsed<Partial<Invocation>> {
  const parts = URI.exec(uri)?.groups
  if (!parts) return { error: 'Invalid URI scheme\n' }
  const { tls, user, password, ipv6, name, port, database = '' } = parts
  if (/%(?![\da-f]{2})/i.test(`${user ?? ''}:${password ?? ''}`))
    return { error: 'Illegal character in URI encoding\n' }
  const server = ipv6 ?? name ?? ''
  const value = {
    ...(user !== undefined && { user: decodePercent(user) }),
    ...(password !== undefined && { password: decodePercent(password) }),
    ...((server !== '' || port !== undefined) && { server }),
    ...(port !== undefined && { port: atoi(port) }),
  }
  const ignored = [...(tls ? ['--tls'] : []), ...(atoi(database) === 0 ? [] : [`-n ${atoi(database)}`])]
  return { value, warning: ignored.length > 0 ? ignoredOptionsWarning('redis-cli', ignored) : '' }
}

export function parseInvocation(argv: readonly string[]): Parsed<Invocation> {
  let call: Invocation = { server: '127.0.0.1', port: PORT, args: argv.slice(1) }
  let warning = ''
  while (call.args[0]?.startsWith('-')) {
    const [option, value] = call.args
    call = { ...call, args: call.args.slice(WITH_VALUE.includes(option) ? 2 : 1) }
    if (value === undefined) break
    if (option === '-h') call = { ...call, server: value }
    if (option === '-p') call = { ...call, port: atoi(value) }
    if (option === '-a' || option === '--pass') call = { ...call, password: value }
    if (option === '--user') call = { ...call, user: value }
    if (option === '-u') {
      const uri = parseUri(value)
      if ('error' in uri) return uri
      call = { ...call, ...uri.value }
      warning += uri.warning
    }
  }
  return call.port < 0 || call.port > 65_535 ? { error: 'Invalid server port.\n' } : { value: call, warning }
}
