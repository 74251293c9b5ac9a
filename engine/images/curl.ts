/**
 * The `curl` command, including response headers (-i, -I), the verbose trace (-v), redirects (-L) and `--write-out`.
 * Exit codes match curl's, because scripts depend on them.
 *
 * Upstream: curl 7.88
 * Left out: file uploads, multiple URLs, the progress meter. A server without TLS also responds to https.
 */
import { absolutePath, type Command, type CommandHost, type Finished } from '../shell/command.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { type Millis, seconds } from '../std/time.ts'
import {
  type Asked,
  addressOf,
  asking,
  type Caller,
  explained,
  headLines,
  requestTo,
  type Url,
  urlOf,
  waitFor,
} from './http-clients.ts'
import { type FetchFailure, isFetchFailure } from './program.ts'
import { certificateLines, mistrustOf } from './trust.ts'

/** Options that take a value, mapped to their short form or null. */
const WITH_VALUE: Readonly<Record<string, string | null>> = {
  cacert: null,
  cert: 'E',
  'connect-timeout': null,
  data: 'd',
  'data-raw': null,
  header: 'H',
  interface: null,
  key: null,
  'max-time': 'm',
  output: 'o',
  request: 'X',
  resolve: null,
  retry: null,
  url: null,
  user: 'u',
  'user-agent': 'A',
  'write-out': 'w',
}

const WITHOUT_VALUE: Readonly<Record<string, string | null>> = {
  compressed: null,
  disable: 'q',
  fail: 'f',
  'fail-with-body': null,
  get: 'G',
  globoff: 'g',
  head: 'I',
  http1: null,
  include: 'i',
  insecure: 'k',
  ipv4: '4',
  location: 'L',
  'no-buffer': 'N',
  'no-progress-meter': null,
  'remote-name': 'O',
  'show-error': 'S',
  silent: 's',
  verbose: 'v',
}

const longNameOf = (options: Readonly<Record<string, string | null>>, letter: string): string | undefined =>
  Object.keys(options).find((name) => options[name] === letter)

interface Options {
  /** The last value given for each option; an empty string for boolean options. */
  readonly values: ReadonlyMap<string, string>
  readonly headers: readonly string[]
  readonly urls: readonly string[]
  readonly problem?: string
}

/** Expands short options: `-sSo /dev/null` becomes `--silent --show-error --output /dev/null`. */
function spelledOut(argument: string): readonly string[] {
  if (!/^-[^-]/.test(argument)) return [argument]
  const words: string[] = []
  for (let at = 1; at < argument.length; at++) {
    const letter = argument[at]!
    const valued = longNameOf(WITH_VALUE, letter)
    words.push(`--${valued ?? longNameOf(WITHOUT_VALUE, letter) ?? ` ${letter}`}`)
    if (!valued) continue
    if (at + 1 < argument.length) words.push(argument.slice(at + 1))
    break
  }
  return words
}

function readOptions(argv: readonly string[]): Options {
  const values = new Map<string, string>()
  const [headers, urls]: [string[], string[]] = [[], []]
  const read = { values, headers, urls }
  for (let at = 1; at < argv.length; at++) {
    const [first = '', ...more] = spelledOut(argv[at]!)
    if (!first.startsWith('--')) {
      urls.push(first)
      continue
    }
    for (const [index, word] of [first, ...more].entries()) {
      const name = word.slice(2)
      if (name in WITHOUT_VALUE) values.set(name, '')
      else if (name in WITH_VALUE) {
        const value = more[index] ?? argv[++at]
        if (value === undefined) return { ...read, problem: `option ${argv[at - 1]}: requires parameter` }
        if (name === 'header') headers.push(value)
        else if (name === 'url') urls.push(value)
        else values.set(name, value)
        break
      } else return { ...read, problem: `option ${name.startsWith(' ') ? `-${name[1]}` : argv[at]}: is unknown` }
    }
  }
  return read
}

function requestOf({ values, headers }: Options, url: Url, certificate: string | undefined): HttpRequest {
  const body = values.get('data') ?? values.get('data-raw') ?? ''
  const usual = values.has('head') ? 'HEAD' : body ? 'POST' : 'GET'
  const own = [
    ['User-Agent', values.get('user-agent') ?? 'curl/7.88.1'],
    ['Accept', '*/*'],
  ] as const
  const request = requestTo(url, { method: values.get('request') ?? usual, body, headers: own, lines: headers })
  return certificate ? { ...request, certificate } : request
}

/** Loads the client certificate. The private key must be readable too and may be in the same file. */
function ownCertificate({ values }: Options, { files, directory }: CommandHost): string | Finished | undefined {
  const [shown, key = shown] = [values.get('cert'), values.get('key')]
  if (shown === undefined) return undefined
  const textAt = (path: string): string => {
    const text = files.read(absolutePath(directory, path))
    return typeof text === 'string' ? text : ''
  }
  const certificate = textAt(shown)
  if (!certificate.includes('BEGIN CERTIFICATE'))
    return { err: `curl: (58) could not load PEM client certificate from ${shown}\n`, code: 58 }
  if (!textAt(key!).includes('PRIVATE KEY'))
    return { err: `curl: (58) unable to set private key file: '${key}' type PEM\n`, code: 58 }
  return certificate
}

/** The trace that -v writes to stderr. */
function conversation(
  request: HttpRequest,
  url: Url,
  answer: HttpResponse | FetchFailure,
  {
    now,
    mistrust,
    isVerified,
  }: { readonly now: Millis; readonly mistrust: string | undefined; readonly isVerified: boolean },
): string {
  const address = addressOf(url, answer)
  if (isFetchFailure(answer) && answer.error === 'no-such-host')
    return `* Could not resolve host: ${url.host}\n* Closing connection 0\n`
  const trying = `*   Trying ${address}:${url.port}...\n`
  if (isFetchFailure(answer))
    return `${trying}* connect to ${address} port ${url.port} failed: ${REASONS[answer.error]}\n* Closing connection 0\n`
  const connected = `${trying}* Connected to ${url.host} (${address}) port ${url.port} (#0)\n`
  if (mistrust) return `${connected}* ${mistrust}\n* Closing connection 0\n`
  const asked = [
    `${request.method} ${request.path} HTTP/1.1`,
    ...request.headers.map(([name, value]) => `${name}: ${value}`),
    '',
  ]
  return [
    connected,
    ...certificateLines(answer.certificate, isVerified),
    ...asked.map((line) => `> ${line}\n`),
    ...headLines(answer, now).map((line) => `< ${line}\n`),
    `* Connection #0 to host ${url.host} left intact\n`,
  ].join('')
}

const REASONS: Readonly<Record<string, string>> = {
  refused: 'Connection refused',
  unreachable: 'No route to host',
  timeout: 'Connection timed out',
}

/** Expands `--write-out` variables such as `%{http_code}`. Unknown variables are empty, as in real curl. */
function summary(format: string, known: Readonly<Record<string, string>>): string {
  return format
    .replace(/%\{(\w+)\}/g, (_whole, name: string) => known[name] ?? '')
    .replace(/\\([ntr])/g, (_whole, letter: string) => ({ n: '\n', t: '\t', r: '\r' })[letter]!)
}

function problemOf({ host, port }: Url, { error, why }: FetchFailure, waited: Millis, late: boolean): Finished {
  if (late) return { err: `curl: (28) Connection timed out after ${waited + 1} milliseconds\n`, code: 28 }
  if (error === 'no-such-host') return { err: `curl: (6) Could not resolve host: ${host}${explained(why)}\n`, code: 6 }
  const code = error === 'timeout' ? 28 : 7
  const words = `Failed to connect to ${host} port ${port} after ${waited} ms: Couldn't connect to server`
  return { err: `curl: (${code}) ${words}\n`, code }
}

function notSaved(target: string, failure: string): Finished {
  const warning = `Warning: Failed to open the file ${target}: ${failure}\n`
  return { err: `${warning}curl: (23) Failure writing output to destination\n`, code: 23 }
}

/** The response headers, if -i or -I is set. */
const headText = ({ values }: Options, answer: HttpResponse, { now }: CommandHost): string =>
  values.has('include') || values.has('head')
    ? headLines(answer, now())
        .map((line) => `${line}\r\n`)
        .join('')
    : ''

function answered(options: Options, url: Url, answer: HttpResponse, command: CommandHost): Finished {
  const { values } = options
  const { files, directory } = command
  if ((values.has('fail') || values.has('fail-with-body')) && answer.code >= 400) {
    const err = `curl: (22) The requested URL returned error: ${answer.code}\n`
    return { err, code: 22, ...(values.has('fail-with-body') && { out: answer.body }) }
  }
  const text = headText(options, answer, command) + (values.has('head') ? '' : answer.body)
  const target = values.has('remote-name') ? url.path.slice(url.path.lastIndexOf('/') + 1) : values.get('output')
  if (target === undefined || target === '-') return { out: text }
  const failed = target === '/dev/null' ? undefined : files.write(absolutePath(directory, target), text)
  return failed ? notSaved(target, failed.failure) : {}
}

/** `-s` suppresses error messages unless `-S` is also set. */
const isSilent = ({ values }: Options): boolean => values.has('silent') && !values.has('show-error')

/** Returns the TLS verification error, or undefined if the server is trusted or `--insecure` is set. */
function mistrusts(
  { values }: Options,
  { isSecure, host }: Url,
  answer: HttpResponse | FetchFailure,
  { files, directory }: CommandHost,
): string | undefined {
  if (!isSecure || isFetchFailure(answer) || values.has('insecure')) return undefined
  const path = values.get('cacert')
  const authorities = path === undefined ? undefined : files.read(absolutePath(directory, path))
  return mistrustOf(answer.certificate, host, typeof authorities === 'object' ? '' : authorities)
}

const untrusted = (why: string): Finished => ({
  err: `curl: (60) ${why}
More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the web page mentioned above.
`,
  code: 60,
})

/** Fails if the server accepted the connection but responds after `--max-time`. */
function tooLate({ values }: Options, { after = 0 }: HttpResponse): Asked | undefined {
  const limit = seconds(Number(values.get('max-time') ?? Number.POSITIVE_INFINITY))
  if (after <= limit) return undefined
  const err = `curl: (28) Operation timed out after ${limit + 1} milliseconds with 0 bytes received\n`
  return { err, code: 28, delay: limit }
}

function fetched(options: Options, url: Url, answer: HttpResponse | FetchFailure, command: CommandHost): Asked {
  if (!isFetchFailure(answer))
    return (
      tooLate(options, answer) ?? {
        ...answered(options, url, answer, command),
        ...(answer.after && { delay: answer.after }),
      }
    )
  const limit = options.values.get('max-time') ?? options.values.get('connect-timeout')
  const [delay, late] = waitFor(answer, limit)
  return { ...problemOf(url, answer, delay, late), delay }
}

/** Applies `--resolve HOST:PORT:ADDRESS`, which bypasses DNS. */
function dialled({ values }: Options, { host, port }: Url): string {
  const known = `${host}:${port}:`
  const given = values.get('resolve')
  return given?.startsWith(known) ? given.slice(known.length) : host
}

const HELP = "curl: try 'curl --help' or 'curl --manual' for more information\n"

/** The redirect target with `-L`. A bare path refers to the same server. */
function nextUrl({ values }: Options, url: Url, answer: HttpResponse | FetchFailure): Url | undefined {
  if (!values.has('location') || isFetchFailure(answer) || answer.code < 300 || answer.code > 399) return undefined
  const place = answer.headers?.find(([name]) => name === 'Location')?.[1]
  return place?.startsWith('/') ? { ...url, path: place } : urlOf(place)
}

const MOST_HOPS = 50

export const curl: (host: Caller) => Command = asking((host, command) => {
  const options = readOptions(command.argv)
  if (options.problem) return { err: `curl: ${options.problem}\n${HELP}`, code: 2 }
  const url = urlOf(options.urls[0])
  return url ? visit(options, url, host, command, MOST_HOPS) : { err: HELP, code: 2 }
})

function visit(options: Options, url: Url, host: Caller, command: CommandHost, hops: number): Asked {
  if (hops < 0) return { err: `curl: (47) Maximum (${MOST_HOPS}) redirects followed\n`, code: 47 }
  const certificate = url.isSecure ? ownCertificate(options, command) : undefined
  if (typeof certificate === 'object') return certificate
  const request = requestOf(options, url, certificate)
  const place = dialled(options, url)
  const fetchedFrom = host.fetch(place, url.port, request)
  const answer = place === url.host ? fetchedFrom : { address: place, ...fetchedFrom }
  const mistrust = mistrusts(options, url, answer, command)
  const next = mistrust ? undefined : nextUrl(options, url, answer)
  if (next) {
    const { out = '', ...rest } = visit(options, next, host, command, hops - 1)
    return { ...rest, out: headText(options, answer as HttpResponse, command) + out }
  }
  const finished = mistrust ? untrusted(mistrust) : fetched(options, url, answer, command)
  const { out = '', err = '', ...ended }: Asked = finished
  const isVerified = !options.values.has('insecure')
  const told = options.values.has('verbose')
    ? conversation(request, url, answer, { now: command.now(), mistrust, isVerified })
    : ''
  const code = isFetchFailure(answer) ? '000' : String(answer.code)
  const known = {
    http_code: code,
    response_code: code,
    redirect_url: isFetchFailure(answer) ? '' : (answer.headers?.find(([name]) => name === 'Location')?.[1] ?? ''),
    remote_ip: addressOf(url, answer),
    remote_port: String(url.port),
    size_download: isFetchFailure(answer) ? '0' : String(answer.body.length),
    time_total: ((ended.delay ?? 0) / 1000).toFixed(6),
    exitcode: String(ended.code ?? 0),
    method: request.method,
  }
  return {
    ...ended,
    ...(told && { first: told }),
    out: out + summary(options.values.get('write-out') ?? '', known),
    err: isSilent(options) ? '' : err,
  }
}
