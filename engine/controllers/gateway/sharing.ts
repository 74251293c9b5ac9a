/**
 * Whether a page from elsewhere may read what a route answers (CORS). A browser asks first, with OPTIONS, and then believes the headers.
 *
 * Upstream: sigs.k8s.io/gateway-api, apis/v1/httproute_types.go; fetch.spec.whatwg.org
 */
import type { HttpRequest, HttpResponse } from '../../std/http.ts'
import { headerOf } from '../../std/http.ts'
import type { Filter, Sharing } from './objects.ts'

type Headers = NonNullable<HttpResponse['headers']>

/** A star stands for anything to its left, dots and all. */
const means = (pattern: string, origin: string): boolean =>
  new RegExp(`^${pattern.replace(/[.+?^$(){}|[\]\\/]/g, '\\$&').replaceAll('*', '.*')}$`).test(origin)

/** Of everything, what was asked for is told. */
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

/** The answer to a browser that only asks whether it may ask. */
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
