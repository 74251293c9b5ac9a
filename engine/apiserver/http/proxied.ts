/**
 * A request that goes on to a server in the cluster, taken apart: whom it is for, and what is to be passed on.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/net/port_split.go
 */
import type { Status } from '../../api/status.ts'
import { badRequest } from '../refusals.ts'
import type { ProxiedRequest } from '../subresources/proxy.ts'
import type { HttpRequest } from './message.ts'
import type { Route } from './route.ts'

/** `name`, `name:port` or `scheme:name:port`. */
function splitName(text: string): readonly [scheme: string, name: string, port: string] | undefined {
  const parts = text.split(':')
  const [scheme = '', name = '', port = ''] = parts.length === 3 ? parts : ['', ...parts]
  return parts.length <= 3 && name !== '' && ['', 'http', 'https'].includes(scheme) ? [scheme, name, port] : undefined
}

const BEHIND = /^[^?]*?\/(?:pods|services|nodes)\/[^/?]+\/proxy(.*)$/s

/** Meant for the API server alone. */
const OWN_HEADERS = ['authorization', 'accept-encoding', 'connection', 'content-length']

const passedHeaders = ({ headers }: HttpRequest): ProxiedRequest['headers'] =>
  Object.entries(headers)
    .filter(([name]) => !OWN_HEADERS.includes(name))
    .map(([name, value]) => [name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase()), [value].flat().join(', ')])

export type Proxied =
  | { readonly name: string; readonly body: Record<string, unknown> }
  | { readonly unreadable: Status }

export function proxiedPart(http: HttpRequest, { name = '', served }: Route): Proxied {
  const parts = splitName(name)
  if (!parts) return { unreadable: badRequest(`invalid ${served.kind.toLowerCase()} request "${name}"`) }
  const [scheme, bare, port] = parts
  const { method, path: asked, body } = http
  const request: ProxiedRequest = {
    scheme,
    port,
    path: BEHIND.exec(asked)?.[1] ?? '',
    asked,
    method,
    headers: passedHeaders(http),
    body,
  }
  return { name: bare, body: request as unknown as Record<string, unknown> }
}
