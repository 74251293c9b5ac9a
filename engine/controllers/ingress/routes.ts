/**
 * Where Ingresses lead a request. The most specific host that has rules decides: its own name, then a wildcard for one label, then rules
 * for every host. Among its paths the longest that matches wins, and an exact one before a prefix of the same length. What no rule
 * matches goes to a default backend, if there is one. Between equals the oldest Ingress wins.
 *
 * Upstream: the API of Ingress; each controller fills its gaps in its own way. Here ImplementationSpecific is Prefix.
 */
import type { HTTPIngressPath, Ingress, IngressBackend } from '../../api/types.generated.ts'
import { wildcardOf } from '../../std/host.ts'
import { byAge, isBelow } from './precedence.ts'

export interface Route {
  readonly ingress: Ingress
  /** The rule's, where one matched. */
  readonly path?: string
  readonly backend: IngressBackend
}

/** Whether a rule of an Ingress is meant for a path. */
export type Matches = (rule: HTTPIngressPath, asked: string, ingress: Ingress) => boolean

export const matchesPath: Matches = ({ path = '/', pathType }, asked) =>
  pathType === 'Exact' ? path === asked : isBelow(asked, path)

interface Candidate extends Route {
  readonly rank: number
}

const rankOf = ({ path = '/', pathType }: HTTPIngressPath): number => path.length * 2 + Number(pathType === 'Exact')

/** What the rules for one host say. Undefined where there are none; null where none of them matches. */
function routeAt(
  ingresses: readonly Ingress[],
  host: string,
  asked: string,
  matches: Matches,
): Route | null | undefined {
  const paths = ingresses.flatMap((ingress) =>
    (ingress.spec.rules ?? [])
      .filter((rule) => (rule.host ?? '') === host)
      .flatMap(({ http }) => (http?.paths ?? []).map((path) => ({ ingress, path }))),
  )
  if (paths.length === 0) return undefined
  const candidates = paths
    .filter(({ ingress, path }) => matches(path, asked, ingress))
    .map(({ ingress, path }): Candidate => {
      return { ingress, path: path.path ?? '/', backend: path.backend, rank: rankOf(path) }
    })
  return candidates.reduce<Candidate | null>((best, one) => (best && best.rank >= one.rank ? best : one), null)
}

function fallback(ingresses: readonly Ingress[]): Route | undefined {
  const ingress = ingresses.find(({ spec }) => spec.defaultBackend)
  return ingress && { ingress, backend: ingress.spec.defaultBackend! }
}

/** `path` without what follows a question mark. */
export function routeFor(
  ingresses: readonly Ingress[],
  host: string,
  path: string,
  matches: Matches = matchesPath,
): Route | undefined {
  const sorted = ingresses.toSorted(byAge)
  for (const name of [host, wildcardOf(host), '']) {
    const route = routeAt(sorted, name, path, matches)
    if (route !== undefined) return route ?? fallback(sorted)
  }
  return fallback(sorted)
}
