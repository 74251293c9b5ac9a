/**
 * The CORS filter of an HTTPRoute: answers preflight requests and adds the Access-Control headers to responses.
 *
 * Upstream: sigs.k8s.io/gateway-api, apis/v1/httproute_types.go; fetch.spec.whatwg.org
 */
import type { HttpRequest, HttpResponse } from '../../std/http.ts'
import { headerOf } from '../../std/http.ts'
import type { Filter, Sharing } from './objects.ts'

type Headers = NonNullable<HttpResponse['headers']>

/** A wildcard matches any characters, including dots. */
const means = (pattern: string, origin: string): boolean =>
  new RegExp(`^${pattern.replace(/[.+?^$(){}|[\]\\/]/g, '\\$&').replaceAll('*', '.*')}$`).test(origin)

/** If `*` is allowed, echoes the requested value. */
const told = (header: string, allowed: readonly string[] = [], asked = ''): Headers => {
  const value = allowed.includes('*') ? asked : allowed.join(', ')
  return value === '' ? [] : [[`Access-Control-${header}`, value]]
}

function headersFor(sharing: Sharing, request: HttpRequest): Headers {
  const origin = headerOf(request, 'origin')
  if (!sharing.allowOrigins?.some((pattern) => means(pattern, origin))) return []
  const { allowCredentials, exposeHeaders } = sharing
  return [
    ['Access-Control-Allow-Origin', origin],
    ...(allowCredentials ? ([['Access-Control-Allow-Credentials', 'true']] as const) : []),
    ...told('Expose-Headers', exposeHeaders, allowCredentials ? '' : '*'),
  ]
}

const sharingIn = (filters: readonly Filter[]): Sharing | undefined => filters.find(({ cors }) => cors)?.cors

/** Returns the response if the request is a preflight request. */
export function permission(request: HttpRequest, filters: readonly Filter[]): HttpResponse | undefined {
  const sharing = sharingIn(filters)
  const method = headerOf(request, 'access-control-request-method')
  if (!sharing || request.method !== 'OPTIONS' || method === '') return undefined
  const common = headersFor(sharing, request)
  const asked = headerOf(request, 'access-control-request-headers')
  const rest = [
    ...told('Allow-Methods', sharing.allowMethods, method),
    ...told('Allow-Headers', sharing.allowHeaders, asked),
    ...told('Max-Age', [String(sharing.maxAge ?? 5)]),
  ]
  return { code: 200, headers: common.length > 0 ? [...common, ...rest] : [], body: '' }
}

export function shared(request: HttpRequest, response: HttpResponse, filters: readonly Filter[]): HttpResponse {
  const sharing = sharingIn(filters)
  const headers = sharing ? headersFor(sharing, request) : []
  return headers.length === 0 ? response : { ...response, headers: [...(response.headers ?? []), ...headers] }
}
