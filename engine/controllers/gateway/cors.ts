/**
 * The CORS filter of an HTTPRoute: answers preflight requests and adds the Access-Control headers to responses.
 *
 * Upstream: sigs.k8s.io/gateway-api, apis/v1/httproute_types.go; fetch.spec.whatwg.org
 */

import type { HttpRequest, HttpResponse } from '../../std/http.ts'
import { headerOf } from '../../std/http.ts'
import { matchesWildcard } from '../../std/wildcard.ts'
import type { CorsFilter, Filter } from './objects.ts'

type Headers = NonNullable<HttpResponse['headers']>

/** A wildcard matches any characters, including dots. */
const matchesOrigin = (pattern: string, origin: string): boolean => matchesWildcard(origin, pattern)

/** If `*` is allowed, echoes the requested value. */
const corsHeader = (header: string, allowed: readonly string[] = [], requested = ''): Headers => {
  const value = allowed.includes('*') ? requested : allowed.join(', ')
  return value === '' ? [] : [[`Access-Control-${header}`, value]]
}

function headersFor(config: CorsFilter, request: HttpRequest): Headers {
  const origin = headerOf(request, 'origin')
  if (!config.allowOrigins?.some((pattern) => matchesOrigin(pattern, origin))) return []
  const { allowCredentials, exposeHeaders } = config
  return [
    ['Access-Control-Allow-Origin', origin],
    ...(allowCredentials ? ([['Access-Control-Allow-Credentials', 'true']] as const) : []),
    ...corsHeader('Expose-Headers', exposeHeaders, allowCredentials ? '' : '*'),
  ]
}

const findCorsFilter = (filters: readonly Filter[]): CorsFilter | undefined => filters.find(({ cors }) => cors)?.cors

/** Returns the response if the request is a preflight request. */
export function handlePreflight(request: HttpRequest, filters: readonly Filter[]): HttpResponse | undefined {
  const config = findCorsFilter(filters)
  const method = headerOf(request, 'access-control-request-method')
  if (!config || request.method !== 'OPTIONS' || method === '') return undefined
  const common = headersFor(config, request)
  const requested = headerOf(request, 'access-control-request-headers')
  const rest = [
    ...corsHeader('Allow-Methods', config.allowMethods, method),
    ...corsHeader('Allow-Headers', config.allowHeaders, requested),
    ...corsHeader('Max-Age', [String(config.maxAge ?? 5)]),
  ]
  return { code: 200, headers: common.length > 0 ? [...common, ...rest] : [], body: '' }
}

export function withCorsHeaders(
  request: HttpRequest,
  response: HttpResponse,
  filters: readonly Filter[],
): HttpResponse {
  const config = findCorsFilter(filters)
  const headers = config ? headersFor(config, request) : []
  return headers.length === 0 ? response : { ...response, headers: [...(response.headers ?? []), ...headers] }
}
