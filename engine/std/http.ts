/** HTTP messages as plain data, and accessors for the parts of a request. */
import type { Millis } from './time.ts'

export interface HttpRequest {
  readonly method: string
  readonly path: string
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly body: string
  /** `10.244.1.7:41234` */
  readonly remote: string
  /** The destination address and port; on the server side, its own. */
  readonly local: string
  /** Over TLS. */
  readonly isSecure?: boolean
  /** It is not known whether the real client would use TLS, so a server accepts the request on either kind of port. */
  readonly hasUnknownScheme?: true
  /** The name and port that a TLS client dialed (SNI). */
  readonly dialled?: string
  /** The TLS client certificate, in PEM. */
  readonly certificate?: string
  /** The client rejects an API server whose certificate has expired. The response then has code 0 and the error. */
  readonly verifiesServer?: true
  /** Marks a UDP datagram. The request body is the payload and the response body is the reply. */
  readonly isDatagram?: true
  /** How many times nginx has passed the request on. */
  readonly proxyHops?: number
  /** The client is kubectl or helm. An API server then only accepts the connection, and responds with `apiServer`. */
  readonly isFromApiClient?: true
}

export interface HttpResponse {
  readonly code: number
  readonly headers?: readonly (readonly [name: string, value: string])[]
  readonly body: string
  /** The response latency. */
  readonly after?: Millis
  /** The API server that has accepted the connection, and the credentials that a `kubectl proxy` on the way adds. */
  readonly apiServer?: { readonly machine?: string | undefined; readonly credentials?: { readonly user: string } }
  /** The resolved IP address. */
  readonly address?: string
  /** The TLS server certificate: PEM, or KNOWN_AUTHORITY. */
  readonly certificate?: string
  /** The generic page of a stand-in, whatever protocol the client speaks. */
  readonly isFromStandIn?: true
}

/** Returns a header by its lower-case name. */
export const headerOf = ({ headers }: HttpRequest, wanted: string, otherwise = ''): string =>
  headers.find(([name]) => name.toLowerCase() === wanted)?.[1] ?? otherwise

/** The path without the query string. */
export const pathOf = ({ path }: HttpRequest): string => path.split('?', 1)[0]!

/** The parameters of the query string. A value may itself contain `=` and `?`, as in `?labelSelector=app=web`. */
export function queryOf({ path }: HttpRequest): ReadonlyMap<string, string> {
  const [, query = ''] = path.split(/\?(.*)/s)
  const pairs = query
    .split('&')
    .filter(Boolean)
    .map((pair) => pair.split(/=(.*)/s))
  return new Map(pairs.map(([key = '', value = '']) => [decode(key), decode(value)]))
}

const decode = (text: string): string => decodePercent(text.replaceAll('+', ' '))

/** Returns invalid text unchanged. */
export function decodePercent(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/** The error of Go's HTTP client for an HTTPS request to a plain HTTP port. */
export const GO_LACKS_TLS = 'http: server gave HTTP response to HTTPS client'

/** The value of a `Warning` header, as the API server writes it. */
export const warningValue = (text: string): string => `299 - ${JSON.stringify(text)}`
