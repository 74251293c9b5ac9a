/**
 * Shared code for HTTP clients in containers and in the user's terminal, and busybox `wget`. The time to failure is a
 * diagnostic: a refused connection fails at once, an unreachable address after seconds, and dropped packets after
 * minutes.
 *
 * Upstream: busybox 1.36
 * Left out: redirects in wget, file uploads. A server without TLS also responds to https.
 */
import { absolutePath, type Command, type CommandHost, type CommandOutput, type Finished } from '../shell/command.ts'
import { dateText } from '../shell/commands/time.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { type Millis, seconds } from '../std/time.ts'
import { type FetchFailure, isFetchFailure, type ProgramHost } from './program.ts'

/** Dial errors as Go's net package formats them. */
export const DIALLED: Readonly<Record<FetchFailure['error'], string>> = {
  refused: 'connect: connection refused',
  unreachable: 'connect: no route to host',
  timeout: 'i/o timeout',
  'no-such-host': 'no such host',
}

/** Formats kubefold's explanation as a suffix to the program's own error. */
export const explained = (why: string | undefined): string => (why === undefined ? '' : ` (${why})`)

export interface Url {
  readonly host: string
  readonly port: number
  readonly path: string
  readonly isSecure: boolean
}

const URL = /^(?:https?:\/\/)?([^/:?]+)(?::(\d+))?([/?].*)?$/

export function urlOf(text: string | undefined): Url | undefined {
  const match = URL.exec(text ?? '')
  if (!match) return undefined
  const [, host = '', port, path = '/'] = match
  const isSecure = text!.startsWith('https:')
  const fallback = isSecure ? 443 : 80
  return {
    host,
    port: port === undefined ? fallback : Number(port),
    path: path.startsWith('/') ? path : `/${path}`,
    isSecure,
  }
}

type Headers = HttpRequest['headers']

/** Merges the client's default headers with user-supplied lines (`Host: shop.example`), which override them. */
function withHeaders(own: Headers, lines: readonly string[]): Headers {
  const named = lines.map((line) => {
    const [name = '', ...value] = line.split(':')
    return [name, value.join(':').trim()] as const
  })
  return [...own.filter(([name]) => !named.some(([other]) => other.toLowerCase() === name.toLowerCase())), ...named]
}

interface Sending extends Pick<HttpRequest, 'method' | 'body'> {
  /** The client's default headers, sent after `Host`. */
  readonly headers: Headers
  /** User-supplied header lines. */
  readonly lines: readonly string[]
}

export const requestTo = (url: Url, { method, body, headers, lines }: Sending): HttpRequest => ({
  method,
  path: url.path,
  headers: withHeaders([['Host', url.port === 80 ? url.host : `${url.host}:${url.port}`], ...headers], lines),
  body,
  remote: '127.0.0.1:50000',
  local: `${url.host}:${url.port}`,
  isSecure: url.isSecure,
})

/** The IP address that the request was sent to. */
export const addressOf = ({ host }: Url, answer: HttpResponse | FetchFailure): string =>
  answer.address ?? (host === 'localhost' ? '127.0.0.1' : host)

function wgetRequest(url: Url, argv: readonly string[]): HttpRequest {
  const body = longValue(argv, 'post-data')
  return requestTo(url, {
    method: body === undefined ? 'GET' : 'POST',
    body: body ?? '',
    headers: [['User-Agent', optionValue(argv, 'U') ?? longValue(argv, 'user-agent') ?? 'Wget']],
    lines: longValues(argv, 'header'),
  })
}

/** The value of a short option, attached or separate: `-O-`, `-O -`, `-qO-`. */
export function optionValue(argv: readonly string[], letter: string): string | undefined {
  for (const [i, arg] of argv.entries()) {
    const match = new RegExp(`^-[a-zA-Z]*?${letter}(.*)$`).exec(arg)
    if (match && !arg.startsWith('--')) return match[1] === '' ? argv[i + 1] : match[1]
  }
  return undefined
}

/** All values of a long option: `--timeout 2`, `--timeout=2`. */
const longValues = (argv: readonly string[], name: string): readonly string[] =>
  argv.flatMap((arg, at) => {
    if (arg === `--${name}`) return argv[at + 1] ?? []
    return arg.startsWith(`--${name}=`) ? arg.slice(name.length + 3) : []
  })

const longValue = (argv: readonly string[], name: string): string | undefined => longValues(argv, name)[0]

const LONG_WITH_VALUE = /^--(header|post-data|timeout|tries|user-agent|output-document)$/

const operandsOf = (argv: readonly string[], withValue: string): readonly string[] =>
  argv.slice(1).filter((arg, i, rest) => {
    const before = rest[i - 1] ?? ''
    const isValue = LONG_WITH_VALUE.test(before) || (/^-[a-zA-Z]+$/.test(before) && withValue.includes(before.at(-1)!))
    return (!arg.startsWith('-') || arg === '-') && !isValue
  })

export interface Asked extends Finished {
  /** How long the command blocks on a slow or unresponsive server. */
  readonly delay?: Millis
  /** Written to stderr before the response arrives. */
  readonly first?: string
}

const endOf = ({ out, err, code }: Finished): CommandOutput => ({
  ...(out && { stdout: out }),
  ...(err && { stderr: err }),
  exit: code ?? 0,
})

/** The source of a request: a container or the user's workstation. */
export type Caller = Pick<ProgramHost, 'fetch'>

export const asking =
  (run: (host: Caller, command: CommandHost) => Asked) =>
  (host: Caller): Command => ({
    run: (state, input, command) => {
      if (input.type === 'signal') return [null, { exit: 130 }]
      if (input.type === 'woke') return [null, endOf(state as Finished)]
      const asked = run(host, command)
      const { first, delay = first ? 1 : 0 } = asked
      if (delay === 0) return [null, endOf(asked)]
      return [asked, { ...(first && { stderr: first }), wakeAt: command.now() + delay }]
    },
  })

/** The C library's error messages. */
export const ERRNO: Readonly<Record<FetchFailure['error'], string>> = {
  refused: 'Connection refused',
  unreachable: 'No route to host',
  timeout: 'Connection timed out',
  'no-such-host': 'bad address',
}

/** Returns how long a failure takes with a timeout of `limit` seconds, and whether the timeout expired. */
export function waitFor({ after = 0 }: FetchFailure, limit: string | undefined): readonly [Millis, boolean] {
  const most = limit === undefined ? Number.POSITIVE_INFINITY : seconds(Number(limit))
  return after > most ? [most, true] : [after, false]
}

export const STATUS_WORDS: Readonly<Record<number, string>> = {
  200: 'OK',
  301: 'Moved Permanently',
  302: 'Found',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
}

/** The status line and headers of a response, ending with an empty line. */
export function headLines({ code, headers = [], body }: HttpResponse, now: Millis): readonly string[] {
  const length = headers.some(([name]) => name === 'Content-Length') ? [] : [`Content-Length: ${body.length}`]
  const lines = headers.map(([name, value]) => `${name}: ${value}`)
  const isNamed = headers[0]?.[0] === 'Server'
  const date = `Date: ${dateText(now, '%a, %d %b %Y %T GMT')}`
  const status = `HTTP/1.1 ${code} ${STATUS_WORDS[code] ?? ''}`
  return [status, ...lines.slice(0, Number(isNamed)), date, ...lines.slice(Number(isNamed)), ...length, '']
}

function wgetFailed({ argv }: CommandHost, { host }: Url, failure: FetchFailure): Asked {
  const [delay, late] = waitFor(failure, optionValue(argv, 'T') ?? longValue(argv, 'timeout'))
  if (late) return { err: 'wget: download timed out\n', code: 1, delay }
  if (failure.error === 'no-such-host')
    return { err: `wget: bad address '${host}'${explained(failure.why)}\n`, code: 1, delay }
  const address = failure.address ?? host
  return { err: `wget: can't connect to remote host (${address}): ${ERRNO[failure.error]}\n`, code: 1, delay }
}

const BAR = '*'.repeat(32)

/** wget's progress output. */
function progress(name: string, { body }: HttpResponse): readonly [before: string, after: string] {
  const isPrinted = name === '-'
  const bar = `${name.padEnd(20)} 100% |${BAR}|${String(body.length).padStart(6)}  0:00:00 ETA\n`
  return isPrinted
    ? ['writing to stdout\n', `${bar}written to stdout\n`]
    : [`saving to '${name}'\n`, `${bar}'${name}' saved\n`]
}

function wgetFinished({ argv, files, directory }: CommandHost, url: Url, answer: HttpResponse): Asked {
  if (answer.code >= 400)
    return { err: `wget: server returned error: HTTP/1.1 ${answer.code} ${STATUS_WORDS[answer.code] ?? ''}\n`, code: 1 }
  if (argv.includes('--spider')) return { err: 'remote file exists\n' }
  const target =
    optionValue(argv, 'O') ??
    longValue(argv, 'output-document') ??
    (url.path.slice(url.path.lastIndexOf('/') + 1) || 'index.html')
  const [first, err] = progress(target, answer)
  if (target === '-') return { first, out: answer.body, err }
  const failed = files.write(absolutePath(directory, target), answer.body)
  return failed ? { err: `wget: can't open '${target}': ${failed.failure}\n`, code: 1 } : { first, err }
}

const UNCHECKED = 'wget: note: TLS certificate validation not implemented\n'

const isGiven = (argv: readonly string[], letter: string, name: string): boolean =>
  argv.some((word) => word === `--${name}` || new RegExp(`^-[a-zS]*${letter}`).test(word))

/** Applies `-q`: drops the progress output and keeps errors. */
const quietly = ({ first: _first, err, ...asked }: Asked): Asked => (asked.code ? { ...asked, err: err ?? '' } : asked)

function connecting(argv: readonly string[], url: Url, answer: HttpResponse | FetchFailure): string {
  if (isFetchFailure(answer) && answer.error === 'no-such-host') return ''
  const note = url.isSecure && !argv.includes('--no-check-certificate') ? UNCHECKED : ''
  return `Connecting to ${url.host} (${addressOf(url, answer)}:${url.port})\n${note}`
}

/** The headers that `-S` prints, even with `-q`. */
function serverResponse({ argv, now }: CommandHost, answer: HttpResponse | FetchFailure): string {
  if (isFetchFailure(answer) || !isGiven(argv, 'S', 'server-response')) return ''
  const lines = headLines(answer, now())
  return (answer.code >= 400 ? lines.slice(0, 1) : lines).map((line) => `  ${line}\n`).join('')
}

export const wget = asking((host, command) => {
  const { argv } = command
  const url = urlOf(operandsOf(argv, 'OTUPt')[0])
  if (!url) return { err: 'wget: missing URL\n', code: 1 }
  const answer = host.fetch(url.host, url.port, wgetRequest(url, argv))
  const finished = isFetchFailure(answer)
    ? wgetFailed(command, url, answer)
    : { ...wgetFinished(command, url, answer), ...(answer.after && { delay: answer.after }) }
  const isQuiet = isGiven(argv, 'q', 'quiet')
  const told = isQuiet ? quietly(finished) : finished
  const first = (isQuiet ? '' : connecting(argv, url, answer)) + serverResponse(command, answer) + (told.first ?? '')
  return first ? { ...told, first } : told
})
