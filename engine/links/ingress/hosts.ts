/** The routes that an Ingress claims, and the hosts that it serves with TLS. */

import type { Ingress } from '../../api/types.generated.ts'
import { INGRESS_CLASS_ANNOTATION } from '../../api/well-known-names.ts'
import { wildcardOf } from '../../std/host.ts'
import { unique } from '../../std/lists.ts'

/** Canary Ingresses, and those that are chosen by further conditions, repeat a route on purpose. */
const sharesRoutes = ({ metadata }: Ingress): boolean =>
  Object.keys(metadata.annotations ?? {}).some((key) => /\/(?:canary$|conditions\.|router\.entrypoints$)/.test(key))

export function exclusiveRoutesOf(ingress: Ingress): readonly { host: string; path: string; key: string }[] {
  const controller = ingress.spec?.ingressClassName ?? ingress.metadata.annotations?.[INGRESS_CLASS_ANNOTATION]
  // Without a host, each Ingress may have a load balancer of its own.
  return (sharesRoutes(ingress) ? [] : (ingress.spec?.rules ?? []))
    .flatMap(({ host, http }) => (host ? (http?.paths ?? []).map((path) => ({ host, ...path })) : []))
    .map(({ host, path = '/', pathType }) => ({
      host,
      path,
      key: `${controller} ${host} ${path} ${pathType === 'Exact'}`,
    }))
}

export const ruleHostsOf = ({ spec }: Ingress): readonly string[] =>
  unique((spec?.rules ?? []).flatMap((rule) => rule?.host || []))

export const tlsHostsOf = ({ spec }: Ingress): readonly string[] =>
  unique((spec?.tls ?? []).flatMap((tls) => tls?.hosts ?? []))

export const coversHost = (name: string, host: string): boolean => [host, wildcardOf(host)].includes(name.toLowerCase())

/**
 * The hosts of rules that get no certificate, and those of `spec.tls` that no rule has.
 * @param secured The TLS hosts of all Ingresses, because controllers merge those of one host.
 */
export function unmatchedTlsHosts(
  ingress: Ingress,
  secured: readonly string[],
  covers = coversHost,
): Readonly<Record<'uncovered' | 'unused', readonly string[]>> {
  const ruleHosts = ruleHostsOf(ingress)
  const tlsHosts = tlsHostsOf(ingress)
  // An entry without hosts applies to all.
  if (tlsHosts.length === 0 || ingress.spec?.tls?.some(({ hosts }) => !hosts?.length))
    return { uncovered: [], unused: [] }
  const uncovered = ruleHosts.filter((host) => ![...tlsHosts, ...secured].some((name) => covers(name, host)))
  const unused = tlsHosts.filter((name) => !ruleHosts.some((host) => covers(name, host)))
  return { uncovered, unused }
}
