/**
 * Serialises a JSON response. It is pretty-printed for `?pretty`, curl, wget and browsers.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/negotiation/negotiate.go (isPrettyPrint)
 */

import type { Draft } from '../../api/object.ts'
import { inServerFieldOrder } from '../../api/typed.ts'
import { goJson } from '../../std/go-text.ts'
import { stringifyJson } from '../../std/int64.ts'
import type { JsonObject } from '../../std/json-value.ts'
import { firstValue, parseUrl } from './url.ts'

const PRETTY_USER_AGENTS = /^(curl|Wget|Mozilla\/5\.0)/

export function isPrettyPrint(path: string, userAgent: string): boolean {
  const url = parseUrl(path)
  if (url?.path === '/version') return true
  if (url?.path.startsWith('/openapi')) return false
  const pretty = url && firstValue(url.query, 'pretty')
  return pretty ? /^(1|t|true)$/i.test(pretty) : PRETTY_USER_AGENTS.test(userAgent)
}

/** `path` includes the query. Only pretty-printed output uses Go's field order. */
export const jsonText = (path: string, userAgent: string | undefined, body: Draft): string =>
  isPrettyPrint(path, userAgent ?? '')
    ? goJson(inServerFieldOrder(body as JsonObject), '  ')
    : `${stringifyJson(body)}\n`
