/**
 * `--raw`: sends a request to a literal API path and prints the response body. A watch prints one event per line until
 * it times out.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/rawhttp
 */
import { asWritten } from '../../api/typed.ts'
import { goQuote } from '../../std/go-text.ts'
import { goJsonOf } from '../../std/go-value.ts'
import { parseJson } from '../../std/json.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'
import { isMap, type Tree } from '../../std/tree.ts'
import { type Ending, goOn, type Invocation } from '../command.ts'
import { readFile } from '../paths.ts'
import { isRefusal, refuse, refusedByServer } from '../refusal.ts'
import { type Question, say, send, statusOf } from '../session.ts'
import { FIRST, type WatchPlace, watchOn } from '../watch.ts'

const splitUrl = (url: string): readonly [string, Record<string, string>] => {
  const [path = '', query = ''] = url.split('?')
  const pairs = query
    .split('&')
    .filter((pair) => pair !== '')
    .map((pair) => [
      decodeURIComponent(pair.split('=')[0]!),
      decodeURIComponent(pair.includes('=') ? pair.slice(pair.indexOf('=') + 1) : ''),
    ])
  return [path, Object.fromEntries(pairs)]
}

/** The paths whose responses the server indents and sends without a trailing newline. */
const INDENTED = ['/', '/version']

function textOf(path: string, body: unknown): string {
  if (typeof body === 'string') return body
  if (INDENTED.includes(path)) return goJsonOf(body as Tree, { keepOrder: true, indent: '  ' })
  return `${goJsonOf(isMap(body) ? asWritten(body) : (body as Tree), { keepOrder: true })}\n`
}

export function rawRequest({ session }: Invocation, method: Question['method'], url: string, body?: Tree): Ending {
  const [path, query] = splitUrl(url)
  const response = send(session, {
    method,
    path,
    query,
    accept: 'application/json, */*',
    ...(body !== undefined && { body, contentType: 'application/json' }),
  })
  if (isRefusal(response)) return response
  if (response.code >= 400) return refusedByServer(statusOf(response))
  say(session, textOf(path, response.body))
  return undefined
}

export interface RawWatch {
  readonly place: WatchPlace
  readonly until: Millis
}

/** The API server's minimum watch timeout. */
const LONGEST = minutes(30)

function watchRaw(invocation: Invocation, path: string, query: Readonly<Record<string, string>>): Ending {
  const { watch: _watch, resourceVersion = '', timeoutSeconds, ...others } = query
  const place = { path, query: others, accept: 'application/json', resourceVersion }
  const lasts = timeoutSeconds === undefined ? LONGEST : seconds(Number(timeoutSeconds))
  return followRaw(invocation, { place, until: invocation.session.client.now + lasts })
}

/** Prints the new events. A watch without a resourceVersion starts with the existing objects. */
export function followRaw({ session }: Invocation, { place, until }: RawWatch): Ending {
  const begins = place.resourceVersion === '' ? FIRST : {}
  const news = watchOn(session, { ...place, query: { ...place.query, ...begins } })
  if (isRefusal(news)) return news
  const wantsBookmarks = place.query.allowWatchBookmarks === 'true'
  for (const { type, object } of news.events)
    if (type !== 'BOOKMARK' || wantsBookmarks) say(session, `${goJsonOf({ type, object }, { keepOrder: true })}\n`)
  const left = until - session.client.now
  if (left <= 0 || news.events.some(({ type }) => type === 'ERROR')) return undefined
  const { resourceVersion } = news.place
  return goOn({ raw: { place: { ...place, resourceVersion }, until } }, Math.min(1000, left))
}

export function getRaw(invocation: Invocation, url: string): Ending {
  const [path, query] = splitUrl(url)
  return /^(1|true)$/.test(query.watch ?? '') ? watchRaw(invocation, path, query) : rawRequest(invocation, 'GET', url)
}

/** Rejects flags that conflict with --raw. */
function rawProblem({ flags }: Invocation): string | undefined {
  const [raw, files] = [flags.text('raw'), flags.list('filename')]
  if (files.length !== 1) return '--raw can only use a single local file or stdin'
  if (/^https?:/.test(files[0]!)) return '--raw cannot read from a url'
  if (flags.on('recursive')) return '--raw and --recursive are mutually exclusive'
  if (flags.given('selector')) return '--raw and --selector (-l) are mutually exclusive'
  if (flags.text('output')) return '--raw and --output are mutually exclusive'
  return urlProblem(raw)
}

const urlProblem = (url: string): string | undefined =>
  url.startsWith('/') ? undefined : `--raw must be a valid URL path: parse ${goQuote(url)}: invalid URI for request`

/** Sends a file as the body. Invalid JSON is left for the server to reject. */
export function rawWithFile(invocation: Invocation, method: Question['method']): Ending {
  const { flags, session } = invocation
  const problem = rawProblem(invocation)
  if (problem) return refuse(problem)
  const file = flags.list('filename')[0]!
  const text = file === '-' ? session.client.stdin : readFile(session.client, file)
  if (text === undefined) return refuse(`open ${file}: no such file or directory`)
  const parsed = parseJson(String(text))
  return rawRequest(invocation, method, flags.text('raw'), 'problem' in parsed ? String(text) : (parsed.value as Tree))
}

export function deleteRaw(invocation: Invocation): Ending {
  const { flags } = invocation
  if (flags.list('filename').length > 0) return rawWithFile(invocation, 'DELETE')
  const problem = urlProblem(flags.text('raw'))
  return problem ? refuse(problem) : rawRequest(invocation, 'DELETE', flags.text('raw'))
}
