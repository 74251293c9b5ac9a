/**
 * Serialises a JSON response. It is pretty-printed for `?pretty`, curl, wget and browsers.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/negotiation/negotiate.go (isPrettyPrint)
 */
import type { Draft } from '../../api/object.ts'
import { asWritten } from '../../api/typed.ts'
import { goJson } from '../../std/go-text.ts'
import type { TreeMap } from '../../std/tree.ts'
import { first, parseUrl } from './url.ts'

const PEOPLE = /^(curl|Wget|Mozilla\/5\.0)/

function isForPeople(path: string, userAgent: string): boolean {
  const url = parseUrl(path)
  if (url?.path === '/version') return true
  if (url?.path.startsWith('/openapi')) return false
  const said = url && first(url.query, 'pretty')
  return said ? /^(1|t|true)$/i.test(said) : PEOPLE.test(userAgent)
}

/** `path` includes the query. Only pretty-printed output uses Go's field order. */
export const jsonText = (path: string, userAgent: string | undefined, body: Draft): string =>
  isForPeople(path, userAgent ?? '') ? goJson(asWritten(body as TreeMap), '  ') : `${JSON.stringify(body)}\n`
