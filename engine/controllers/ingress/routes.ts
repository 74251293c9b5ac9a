/**
 * Ingress routing. The most specific host with rules applies: exact, then wildcard, then hostless. The longest matching
 * path wins, and Exact beats Prefix. Unmatched requests go to a default backend, and ties go to the oldest Ingress.
 *
 * Upstream: the Ingress API, which leaves some details to each controller. Here ImplementationSpecific means Prefix.
 */
import type { HTTPIngressPath, Ingress, IngressBackend } from '../../api/types.generated.ts'
import { wildcardOf } from '../../std/host.ts'
import { byAge, matchesPrefix } from './precedence.ts'

export interface Route {
  readonly ingress: Ingress
  /** The matched rule's path. Absent for a default backend. */
  readonly path?: string
  /** Identifies the host, path and path type, as in `shop.example/api (Prefix)`. */
  readonly title: string
  readonly backend: IngressBackend
}

/** Tests an Ingress path against a request path. */
export type PathMatcher = (rule: HTTPIngressPath, requestPath: string, ingress: Ingress) => boolean

export const matchesPath: PathMatcher = ({ path = '/', pathType }, requestPath) =>
  pathType === 'Exact' ? path === requestPath : matchesPrefix(requestPath, path)

const ruleRoute = (ingress: Ingress, host: string, { path = '/', pathType, backend }: HTTPIngressPath): Route => ({
  ingress,
  path,
  title: `${host || '*'}${path} (${pathType})`,
  backend,
})

const defaultRoutes = (ingress: Ingress): readonly Route[] =>
  ingress.spec.defaultBackend ? [{ ingress, title: 'the default backend', backend: ingress.spec.defaultBackend }] : []

/** Every path of an Ingress, and its default backend. */
export const locationsOf = (ingress: Ingress): readonly Route[] => [
  ...(ingress.spec.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).map((path) => ruleRoute(ingress, host, path)),
  ),
  ...defaultRoutes(ingress),
]

interface Candidate extends Route {
  readonly rank: number
}

const rankOf = ({ path = '/', pathType }: HTTPIngressPath): number => path.length * 2 + Number(pathType === 'Exact')

/** Returns undefined if the host has no rules, and null if none of them matches. */
function routeAt(
  ingresses: readonly Ingress[],
  host: string,
  requestPath: string,
  matches: PathMatcher,
): Route | null | undefined {
  const paths = ingresses.flatMap((ingress) =>
    (ingress.spec.rules ?? [])
      .filter((rule) => (rule.host ?? '') === host)
      .flatMap(({ http }) => (http?.paths ?? []).map((path) => ({ ingress, path }))),
  )
  if (paths.length === 0) return undefined
  const candidates = paths
    .filter(({ ingress, path }) => matches(path, requestPath, ingress))
    .map(({ ingress, path }): Candidate => ({ ...ruleRoute(ingress, host, path), rank: rankOf(path) }))
  return candidates.reduce<Candidate | null>(
    (best, candidate) => (best && best.rank >= candidate.rank ? best : candidate),
    null,
  )
}

const defaultBackendRoute = (ingresses: readonly Ingress[]): Route | undefined => ingresses.flatMap(defaultRoutes)[0]

/** `path` excludes the query string. */
export function routeFor(
  ingresses: readonly Ingress[],
  host: string,
  path: string,
  matches: PathMatcher = matchesPath,
): Route | undefined {
  const sorted = ingresses.toSorted(byAge)
  for (const name of [host, wildcardOf(host), '']) {
    const route = routeAt(sorted, name, path, matches)
    if (route !== undefined) return route ?? defaultBackendRoute(sorted)
  }
  return defaultBackendRoute(sorted)
}
