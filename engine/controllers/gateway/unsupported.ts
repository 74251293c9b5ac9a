/** What a rule may ask for that this controller cannot do. The rule is left out then, and the route's status says so. */
import type { RouteRule } from './objects.ts'

const FILTERS = [
  'CORS',
  'RequestHeaderModifier',
  'ResponseHeaderModifier',
  'RequestMirror',
  'RequestRedirect',
  'URLRewrite',
]

export function unsupported({ matches = [], filters = [], backendRefs = [] }: RouteRule): string | undefined {
  const all = [...filters, ...backendRefs.flatMap((one) => one.filters ?? [])]
  const filter = all.find(({ type }) => !FILTERS.includes(type))
  if (filter) return `filters of the type ${filter.type} are not supported`
  const patterns = matches.flatMap(({ path, headers = [], queryParams = [] }) => [path, ...headers, ...queryParams])
  return patterns.some((one) => one?.type === 'RegularExpression') ? 'regular expressions are not supported' : undefined
}
