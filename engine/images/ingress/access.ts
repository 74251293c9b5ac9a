/**
 * The checks that can reject a request before it is proxied: body size, source address and basic authentication.
 *
 * Upstream: rootfs/etc/nginx/template/nginx.tmpl of github.com/kubernetes/ingress-nginx
 */
import type { Ingress } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { credentialsOf } from '../../controllers/ingress/credentials.ts'
import { listOf, type Settings } from '../../controllers/ingress/settings.ts'
import { textOfBase64, utf8Bytes } from '../../std/base64.ts'
import { withoutPort } from '../../std/host.ts'
import { type HttpRequest, type HttpResponse, headerOf } from '../../std/http.ts'
import { contains, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { matchesHash } from './password.ts'

/** A response that the controller generates itself. Each controller has its own error pages. */
export interface Rejection {
  readonly code: number
  readonly explanation: string
  readonly headers?: HttpResponse['headers']
}

/** The bytes of a size such as `8m`. */
export const bytesOfSize = (size: string): number =>
  Number.parseInt(size, 10) * 1024 ** ('kmg'.indexOf(size.at(-1)!.toLowerCase()) + 1)

export function checkBodySize(settings: Settings, { body }: HttpRequest): Rejection | undefined {
  const size = settings('proxy-body-size') ?? '0'
  const limit = bytesOfSize(size)
  if (limit === 0 || utf8Bytes(body).length <= limit) return undefined
  return { code: 413, explanation: `the request body is larger than proxy-body-size (${size})` }
}

function isInRanges(ranges: string, client: string): boolean {
  const address = parseIpv4(client)
  const ipv4Ranges = listOf(ranges).filter((range) => !range.includes(':'))
  return address !== undefined && ipv4Ranges.some((range) => contains(parseCidr(range), address))
}

/** The source is the address that the controller sees, which is a node's if kube-proxy has masqueraded the client. */
export function checkSource(settings: Settings, request: HttpRequest): Rejection | undefined {
  const client = withoutPort(request.remote)
  const denied = settings('denylist-source-range')
  if (denied && isInRanges(denied, client)) return { code: 403, explanation: `${client} is in the denied source range` }
  const allowed = settings('allowlist-source-range') ?? settings('whitelist-source-range')
  if (!allowed || isInRanges(allowed, client)) return undefined
  return { code: 403, explanation: `${client} is not in the allowed source range` }
}

export function checkPassword(
  view: View,
  ingress: Ingress,
  settings: Settings,
  request: HttpRequest,
): Rejection | undefined {
  if (settings('auth-type') !== 'basic') return undefined
  const credentials = credentialsOf(view, ingress)
  if (typeof credentials === 'string') return { code: 503, explanation: credentials }
  const [, encoded = ''] = /^Basic +([A-Za-z\d+/]+=*)$/i.exec(headerOf(request, 'authorization')) ?? []
  const [user = '', ...password] = textOfBase64(encoded).split(':')
  const hash = credentials.get(user)
  if (hash !== undefined && matchesHash(password.join(':'), hash)) return undefined
  const headers = [['WWW-Authenticate', `Basic realm="${settings('auth-realm') ?? ''}"`]] as const
  return { code: 401, explanation: 'a valid user name and password are required', headers }
}
