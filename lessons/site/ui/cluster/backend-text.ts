/** Names the backends of an Ingress or an HTTPRoute, with their problems. */

import type { Strings } from '../strings.ts'
import type { RouteView } from './route-views.ts'

const namespaceOf = (key: string): string => key.slice(0, key.indexOf('/') + 1)

/** A Service in another namespace than the route keeps its namespace. */
export function backendsText(route: RouteView, strings: Strings): string {
  const own = namespaceOf(route.key)
  const names = route.backends.map(({ key, problem }) => {
    const name = key.startsWith(own) ? key.slice(own.length) : key
    return problem ? `${name} (${strings[problem]})` : name
  })
  return names.join(', ') || strings.none
}
