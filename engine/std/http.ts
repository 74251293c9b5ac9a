/** HTTP messages as plain data, and accessors for the parts of a request. */
import type { Millis } from './time.ts'

export interface HttpRequest {
  readonly method: string
  readonly path: string
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly body: string
  /** `10.244.1.7:41234` */
  readonly remote: string
  /** The address and port that were dialled; for the server, its own. */
  readonly local: string
  /** Over TLS. */
  readonly isSecure?: boolean
  /** Over TLS a server hears by which name and port it was dialled. */
  readonly dialled?: string
  /** What a client of TLS shows of itself: PEM. */
  readonly certificate?: string
  /** No HTTP but a packet by UDP: the body is what was sent, and the answer's body what comes back. */
  readonly isDatagram?: true
  /** It is content with what a watch has to tell until now, and asks again. */
  readonly looksAgain?: true
}

export interface HttpResponse {
  readonly code: number
  readonly headers?: readonly (readonly [name: string, value: string])[]
  readonly body: string
  /** How long the server takes to answer. */
  readonly after?: Millis
  /** What the name that was asked for stood for. */
  readonly address?: string
  /** What a server of TLS showed first: PEM, or KNOWN_AUTHORITY. */
  readonly certificate?: string
}

/** Of a header by its name in small letters. */
export const headerOf = ({ headers }: HttpRequest, wanted: string, otherwise = ''): string =>
  headers.find(([name]) => name.toLowerCase() === wanted)?.[1] ?? otherwise

/** The path without what follows a question mark. */
export const pathOf = ({ path }: HttpRequest): string => path.split('?', 1)[0]!

export function queryOf({ path }: HttpRequest): ReadonlyMap<string, string> {
  const query = path.split('?')[1] ?? ''
  const pairs = query
    .split('&')
    .filter(Boolean)
    .map((pair) => pair.split('='))
  return new Map(pairs.map(([key = '', value = '']) => [decode(key), decode(value)]))
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '))
  } catch {
    return text
  }
}
