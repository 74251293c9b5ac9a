/**
 * Parses a request to a proxy subresource into its target and the request to forward.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/net/port_split.go
 */
import type { Status } from '../../api/status.ts'
import { badRequest } from '../status-errors.ts'
import type { ProxiedRequest } from '../subresources/proxy.ts'
import type { HttpRequest } from './message.ts'
import type { Route } from './route.ts'

/** `name`, `name:port` or `scheme:name:port`. */
function splitName(text: string): readonly [scheme: string, name: string, port: string] | undefined {
  const parts = text.split(':')
  const [scheme = '', name = '', port = ''] = parts.length === 3 ? parts : ['', ...parts]
  return parts.length <= 3 && name !== '' && ['', 'http', 'https'].includes(scheme) ? [scheme, name, port] : undefined
}

const PROXY_PATH = /^[^?]*?\/(?:pods|services|nodes)\/[^/?]+\/proxy(.*)$/s

/** Headers that are not forwarded. */
const STRIPPED_HEADERS = ['authorization', 'accept-encoding', 'connection', 'content-length']

const forwardedHeaders = ({ headers }: HttpRequest): ProxiedRequest['headers'] =>
  Object.entries(headers)
    .filter(([name]) => !STRIPPED_HEADERS.includes(name))
    .map(([name, value]) => [name.replace(/\b[a-z]/g, (char) => char.toUpperCase()), [value].flat().join(', ')])

export type ProxyFields =
  | { readonly name: string; readonly body: Record<string, unknown> }
  | { readonly unreadable: Status }

export function parseProxyRequest(http: HttpRequest, { name = '', served }: Route): ProxyFields {
  const parts = splitName(name)
  if (!parts) return { unreadable: badRequest(`invalid ${served.kind.toLowerCase()} request "${name}"`) }
  const [scheme, bare, port] = parts
  const { method, path: asked, body } = http
  const request: ProxiedRequest = {
    scheme,
    port,
    path: PROXY_PATH.exec(asked)?.[1] ?? '',
    asked,
    method,
    headers: forwardedHeaders(http),
    body,
  }
  return { name: bare, body: request }
}
