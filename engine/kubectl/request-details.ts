/**
 * What kubectl logs about a request from `-v=7` on: its headers, at level 8 also the response's headers and both bodies,
 * and at level 9 a curl command.
 *
 * Upstream: staging/src/k8s.io/client-go/transport/round_trippers.go, rest/request.go
 * Left out: the headers that the API server's filters add, the timing of connections, and protobuf.
 */
import { raiseIgnored } from '../std/notice.ts'
import type { HttpRequest, HttpResponse } from './client.ts'

export interface LoggedExchange {
  readonly request: HttpRequest
  readonly response: HttpResponse
  readonly url: string
  /** `200 OK`; empty if the connection failed. */
  readonly status: string
  readonly milliseconds: number
}

type LogEntry = readonly [caller: string, message: string]

const BODY_LEVEL = 8
const CURL_LEVEL = 9

/** Higher levels log all of a body. */
const BODY_LIMITS: Readonly<Record<number, number>> = { [BODY_LEVEL]: 1024, [CURL_LEVEL]: 10_240 }

/** klog writes a value with line breaks as an indented block. */
const klogValue = (text: string): string =>
  text.includes('\n') ? `<\n\t${text.trimEnd().replaceAll('\n', '\n\t')}\n >` : JSON.stringify(text)

const headerLines = (headers: Readonly<Record<string, string | readonly string[] | undefined>>): readonly string[] =>
  Object.entries(headers)
    .flatMap(([name, values = []]) =>
      [values].flat().map((value) => `${name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase())}: ${value}`),
    )
    .sort()

const headerBlock = (lines: readonly string[]): string => klogValue(lines.map((line) => `${line}\n`).join(''))

/** kubectl adds its own `Kubectl-` headers after it has logged the request. */
function requestHeaders({ headers = {}, credentials: { token, username } }: HttpRequest): readonly string[] {
  const scheme = token ? 'Bearer' : username && 'Basic'
  const all = headerLines({ ...headers, ...(scheme && { authorization: `${scheme} <masked>` }) })
  return all.filter((line) => !line.startsWith('Kubectl-'))
}

function responseHeaders({ code, body, headers }: HttpResponse): readonly string[] {
  if (code === 0) return []
  const type = typeof body === 'string' ? 'text/plain; charset=utf-8' : 'application/json'
  return [...new Set(headerLines({ 'Cache-Control': 'no-cache, private', 'Content-Type': type, ...headers }))]
}

function bodyEntry(title: string, body: unknown, level: number, ending = ''): LogEntry {
  const text = typeof body === 'string' || body === undefined ? (body ?? '') : JSON.stringify(body) + ending
  const limit = BODY_LIMITS[level] ?? text.length
  const shown = text.length > limit ? `${text.slice(0, limit)} [truncated ${text.length - limit} chars]` : text
  return ['helper.go:105', `"${title} Body" body=${klogValue(shown)}`]
}

function requestEntry({ request, url }: LoggedExchange, level: number): LogEntry {
  const headers = requestHeaders(request)
  const options = headers.map((line) => ` -H ${JSON.stringify(line)}`).join('')
  const fields =
    level >= CURL_LEVEL
      ? `curlCommand=${klogValue(`curl -v -X${request.method} ${options} '${url}'\n`)}`
      : `verb="${request.method}" url="${url}" headers=${headerBlock(headers)}`
  return ['round_trippers.go:527', `"Request" ${fields}`]
}

function responseEntry({ request, response, url, status, milliseconds }: LoggedExchange, level: number): LogEntry {
  const target = level >= CURL_LEVEL ? ` verb="${request.method}" url="${url}"` : ''
  const headers = level >= BODY_LEVEL ? ` headers=${headerBlock(responseHeaders(response))}` : ''
  return ['round_trippers.go:632', `"Response"${target} status="${status}"${headers} milliseconds=${milliseconds}`]
}

export function detailedRequestLog(exchange: LoggedExchange, level: number): readonly LogEntry[] {
  const { request, response } = exchange
  const entries = [requestEntry(exchange, level), responseEntry(exchange, level)]
  if (level < BODY_LEVEL) return entries
  raiseIgnored('kubectl: kubefold does not model some response headers, connection timings and protobuf in this log')
  return [
    bodyEntry('Request', request.body, level),
    ...entries,
    ...(response.code === 0 ? [] : [bodyEntry('Response', response.body, level, '\n')]),
  ]
}
