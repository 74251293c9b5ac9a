/**
 * Detects route rule features that this controller does not support. Such a rule is dropped and reported in the route's
 * status.
 */
import type { RouteRule } from './objects.ts'

const SUPPORTED_FILTERS = [
  'CORS',
  'RequestHeaderModifier',
  'ResponseHeaderModifier',
  'RequestMirror',
  'RequestRedirect',
  'URLRewrite',
]

export function unsupportedReason({ matches = [], filters = [], backendRefs = [] }: RouteRule): string | undefined {
  const all = [...filters, ...backendRefs.flatMap((one) => one.filters ?? [])]
  const filter = all.find(({ type }) => !SUPPORTED_FILTERS.includes(type))
  if (filter) return `filters of the type ${filter.type} are not supported`
  const patterns = matches.flatMap(({ path, headers = [], queryParams = [] }) => [path, ...headers, ...queryParams])
  return patterns.some((one) => one?.type === 'RegularExpression') ? 'regular expressions are not supported' : undefined
}
