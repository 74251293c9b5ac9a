/**
 * busybox `nslookup` and `nc`, the usual first tools for debugging a Service.
 *
 * Upstream: busybox 1.36; `nc -z` as in larger images
 * Left out: record types other than addresses; nc with TCP protocols other than HTTP; `nc -l`.
 */

import { afterInput, type Command, type Finished } from '../shell/command.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { type Asker, resolverConfig, reverseName } from './asker.ts'
import type { Answer, Query } from './dns/message.ts'
import { lookUp, nslookup, nslookupExitCode, nslookupText } from './dns/resolver.ts'
import { asking, type Caller, ERRNO, optionValue, waitFor } from './http-clients.ts'
import { type FetchFailure, isFetchFailure } from './program.ts'

/** Queries the given server, or the one in /etc/resolv.conf. */
export function lookUpName(host: Asker, argv: readonly string[]): Finished {
  const [name, server] = argv.slice(1).filter((arg) => !arg.startsWith('-'))
  if (name === undefined) return { err: 'Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]\n', code: 1 }
  const config = resolverConfig(host)
  const nameserver = server ?? config.nameservers[0] ?? '127.0.0.1'
  let silent = false
  const ask = (query: Query): Answer => {
    const answer = host.ask?.(nameserver, query)
    silent ||= answer === undefined
    return answer ?? { rcode: 'SERVFAIL', flags: [], answer: [], authority: [], additional: [] }
  }
  const { asked } = nslookup(name, config, ask)
  if (silent) return { out: ';; connection timed out; no servers could be reached\n\n', code: 1 }
  return { out: nslookupText(nameserver, asked), code: nslookupExitCode(asked) }
}

/**
 * Up to 1.28, busybox nslookup used the libc resolver and its search list, which is why guides still pin that version.
 */
const OLD_BUSYBOX = /(?:^|\/)(?:busybox:1\.(?:1?\d|2[0-8])(?:\D|$)|busyboxplus|google-containers\/busybox)/

export const hasOldLookup = (image = ''): boolean => OLD_BUSYBOX.test(image)

/** Formats an IP address with its PTR name, if any. */
function named(address: string, ask: (query: Query) => Answer): string {
  const name = ask({ name: reverseName(address), type: 'PTR' }).answer[0]?.data.replace(/\.$/, '')
  return name === undefined ? address : `${address} ${name}`
}

/** nslookup with the output format of busybox 1.28. */
export function lookUpNameOfOld(host: Asker, argv: readonly string[]): Finished {
  const [name, server] = argv.slice(1)
  if (name === undefined) return { err: 'Usage: nslookup [HOST] [SERVER]\n', code: 1 }
  const config = resolverConfig(host)
  const nameserver = server ?? config.nameservers[0] ?? '127.0.0.1'
  const ask = (query: Query): Answer =>
    host.ask?.(nameserver, query) ?? { rcode: 'SERVFAIL', flags: [], answer: [], authority: [], additional: [] }
  const { addresses } = lookUp(name, config, ask)
  const head = `Server:    ${nameserver}\nAddress 1: ${named(nameserver, ask)}\n\n`
  if (addresses.length === 0) return { out: head, err: `nslookup: can't resolve '${name}'\n`, code: 1 }
  const lines = addresses.map((address, at) => `Address ${at + 1}: ${named(address, ask)}\n`)
  return { out: `${head}Name:      ${name}\n${lines.join('')}` }
}

export const KNOCK = { method: 'GET', path: '/', headers: [], body: '', remote: '127.0.0.1:50000', local: '' } as const

interface Called {
  readonly options: string
  readonly name: string | undefined
  readonly port: string | undefined
}

function calledWith(argv: readonly string[]): Called {
  const options = argv.filter((arg) => /^-[a-z]+$/.test(arg)).join('')
  const operands = argv.slice(1).filter((arg, at, all) => !arg.startsWith('-') && !/^-\w*w$/.test(all[at - 1] ?? ''))
  return { options, name: operands[0], port: operands[1] }
}

const USAGE = { err: 'Usage: nc [-zuv] [-w SEC] HOST PORT\n', code: 1 }

/** The message and delay of a failed connection. */
function failed(answer: FetchFailure, { options, name, port }: Called, limit: string | undefined) {
  const [delay, late] = waitFor(answer, limit)
  if (answer.error === 'no-such-host') return { err: `nc: bad address '${name}'\n`, code: 1, delay }
  const why = late ? ERRNO.timeout : ERRNO[answer.error]
  return { ...(options.includes('v') && { err: `nc: ${name} (${name}:${port}): ${why}\n` }), code: 1, delay }
}

const opened = ({ options, name, port }: Called): Finished =>
  options.includes('v') ? { err: `${name} (${name}:${port}) open\n` } : {}

/** `nc -z HOST PORT`: connects without sending data. */
const knocking = asking((host, { argv }) => {
  const called = calledWith(argv)
  if (called.name === undefined || called.port === undefined) return USAGE
  const answer = host.fetch(called.name, Number(called.port), KNOCK)
  return isFetchFailure(answer) ? failed(answer, called, optionValue(argv, 'w')) : opened(called)
})

export const REQUEST_LINE = /^([A-Z]+) (\S+) HTTP\/1\.[01]\r?\n/

/** A web server's response to input that is not HTTP. */
const NOT_UNDERSTOOD =
  'HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n400 Bad Request'

export function said(text: string, { code, headers = [], body }: HttpResponse, isDatagram: boolean): string {
  if (isDatagram) return body
  if (!REQUEST_LINE.test(text)) return NOT_UNDERSTOOD
  const lines = headers.map(([name, value]) => `${name}: ${value}\r\n`).join('')
  return `HTTP/1.1 ${code} ${code === 200 ? 'OK' : ''}\r\n${lines}\r\n${body}`
}

/** `echo hello | nc HOST PORT`: sends stdin and prints the reply. */
const talking = (host: Caller): Command =>
  afterInput(
    () => true,
    (text, { argv }) => {
      const called = calledWith(argv)
      if (called.name === undefined || called.port === undefined) return USAGE
      const isDatagram = called.options.includes('u')
      const [, method = 'GET', path = '/'] = REQUEST_LINE.exec(text) ?? []
      const request = isDatagram ? { ...KNOCK, body: text, isDatagram } : { ...KNOCK, method, path }
      const answer = host.fetch(called.name, Number(called.port), request as HttpRequest)
      if (isFetchFailure(answer)) return failed(answer, called, optionValue(argv, 'w'))
      return { ...opened(called), out: said(text, answer, isDatagram) }
    },
  ) as Command

export const netcat = (host: Caller): Command => {
  const [knocks, talks] = [knocking(host), talking(host)]
  const run: Command['run'] = (state, input, command) =>
    (calledWith(command.argv).options.includes('z') ? knocks : talks).run(state, input, command)
  return { run }
}
