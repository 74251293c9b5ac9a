/**
 * Parses a request to a proxy subresource into its target and the request to forward.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/net/port_split.go
 */
import { utf8Bytes } from '../../std/base64.ts'
import type { ProxiedRequest } from '../subresources/proxy.ts'
import type { HttpRequest } from './message.ts'
import type { Route } from './route.ts'
import { parseUrl } from './url.ts'

/** `name`, `name:port` or `scheme:name:port`. */
function splitName(text: string): readonly [scheme: string, name: string, port: string] | undefined {
  const parts = text.split(':')
  const [scheme = '', name = '', port = ''] = parts.length === 3 ? parts : ['', ...parts]
  return parts.length <= 3 && name !== '' && ['', 'http', 'https'].includes(scheme) ? [scheme, name, port] : undefined
}

const PROXY_PATH = /^[^?]*?\/(?:pods|services|nodes)\/[^/?]+\/proxy(.*)$/s

/** The API server consumes these headers. A backend must neither learn a client's credentials nor be told who it is. */
export const isIdentityHeader = (name: string): boolean => /^(authorization$|impersonate-|x-remote-)/.test(name)

const TRANSPORT_HEADERS = ['accept-encoding', 'connection', 'content-length']

const forwardedHeaders = ({ headers }: HttpRequest): ProxiedRequest['headers'] =>
  Object.entries(headers)
    .filter(([name]) => !isIdentityHeader(name) && !TRANSPORT_HEADERS.includes(name))
    .map(([name, value]) => [name.replace(/\b[a-z]/g, (char) => char.toUpperCase()), [value].flat().join(', ')])

/** Go's net/url escapes every other character of a path. */
const UNESCAPED = /[\w$&+,/:;=@.~-]/

function encodeByte(byte: number): string {
  const character = String.fromCharCode(byte)
  return UNESCAPED.test(character) ? character : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`
}

/** The API server decodes and cleans the path, and encodes it again, so `%2F` arrives as a slash. The query stays as it is. */
function forwardedPath(originalPath: string): string {
  const [, sent = '', query = ''] = /^([^?]*)(.*)$/s.exec(originalPath) ?? []
  const encoded = sent.replace(/%([\dA-Fa-f]{2})|./gsu, (character, hex?: string) =>
    (hex ? [Number.parseInt(hex, 16)] : utf8Bytes(character)).map(encodeByte).join(''),
  )
  const path = PROXY_PATH.exec(encoded)?.[1] ?? ''
  const segments: string[] = []
  for (const segment of path.split('/'))
    if (segment === '..') segments.pop()
    else if (segment !== '' && segment !== '.') segments.push(`/${segment}`)
  return segments.join('') + (path.endsWith('/') ? '/' : '') + query
}

export function parseProxyRequest(http: HttpRequest, route: Route): ProxiedRequest {
  const [scheme, name, port] = splitName(route.name ?? '') ?? ['', '', '']
  const { method, path: originalPath, body } = http
  const subpath = PROXY_PATH.exec(parseUrl(originalPath)!.path)?.[1] ?? ''
  const path = forwardedPath(originalPath)
  return { name, scheme, port, path, subpath, originalPath, method, headers: forwardedHeaders(http), body }
}
