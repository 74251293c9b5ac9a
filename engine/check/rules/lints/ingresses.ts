/** Checks the routes and certificates of Ingresses. */

import type { Ingress, Secret, Service } from '../../../api/types.generated.ts'
import { INGRESS_CLASS_ANNOTATION } from '../../../api/well-known-names.ts'
import type { World } from '../../../cluster/world.ts'
import { serviceBackendsOf } from '../../../links/backends.ts'
import { textOfBase64 } from '../../../std/base64.ts'
import { memoize } from '../../../std/cache.ts'
import { type Certificate, matchesHostname, readCertificate } from '../../../std/certificate.ts'
import { addTo } from './input/label-index.ts'
import type { LintContext, LintResult } from './input/lint.ts'
import { storedObject, storedObjects } from './input/lint-input.ts'

/** Canary Ingresses, and those that are chosen by further conditions, repeat a route on purpose. */
const sharesRoutes = ({ metadata }: Ingress): boolean =>
  Object.keys(metadata.annotations ?? {}).some((key) => /\/(?:canary$|conditions\.|router\.entrypoints$)/.test(key))

const ingressPathsOf = ({ spec }: Ingress) =>
  (spec?.rules ?? []).flatMap(({ host = '*', http }) => (http?.paths ?? []).map((path) => ({ host, ...path })))

export function exclusiveRoutesOf(ingress: Ingress): readonly { host: string; path: string; key: string }[] {
  const controller = ingress.spec?.ingressClassName ?? ingress.metadata.annotations?.[INGRESS_CLASS_ANNOTATION]
  // Without a host, each Ingress may have a load balancer of its own.
  return (sharesRoutes(ingress) ? [] : ingressPathsOf(ingress))
    .filter(({ host }) => host !== '*')
    .map(({ host, path = '/', pathType }) => ({
      host,
      path,
      key: `${controller} ${host} ${path} ${pathType === 'Exact'}`,
    }))
}

const ingressesByRoute = memoize((world: World) => {
  const index = new Map<string, Ingress[]>()
  for (const ingress of storedObjects<Ingress>(world, 'ingresses.networking.k8s.io'))
    for (const { key } of exclusiveRoutesOf(ingress)) addTo(index, key, ingress)
  return index
})

const backendKeysOf = (ingress: Ingress): readonly string[] =>
  serviceBackendsOf(ingress).map(({ namespace, name }) => `${namespace}/${name}`)

const ingressBackends = memoize(
  (world: World) => new Set(storedObjects<Ingress>(world, 'ingresses.networking.k8s.io').flatMap(backendKeysOf)),
)

export const isIngressBackend = (world: World, { metadata }: Service): boolean =>
  ingressBackends(world).has(`${metadata.namespace}/${metadata.name}`)

export const duplicateRoutes = (ingress: Ingress, { lintInput }: LintContext): LintResult =>
  exclusiveRoutesOf(ingress).flatMap(({ host, path, key }) => {
    const sharing = ingressesByRoute(lintInput.world).get(key) ?? []
    const other = sharing.find(({ metadata }) => metadata.uid !== ingress.metadata.uid)?.metadata
    if (!other) return []
    return [
      { message: `route ${host}${path} is also defined by Ingress ${other.namespace}/${other.name}`, value: host },
    ]
  })

/** Clients accept a certificate without alternative names for no host, so a self-signed one only fills the Secret. */
const isDummy = ({ names, issuer, commonName }: Certificate): boolean => names.length === 0 && issuer === commonName

export const uncoveredHosts = ({ metadata, spec }: Ingress, { lintInput }: LintContext): LintResult =>
  (spec?.tls ?? []).flatMap(({ hosts = [], secretName = '' }) => {
    const secret = storedObject<Secret>(lintInput.world, 'secrets', metadata.namespace, secretName)
    const encoded = secret && lintInput.isApplied(secret) ? secret.data?.['tls.crt'] : undefined
    const certificate = encoded === undefined ? undefined : readCertificate(textOfBase64(encoded))
    return (certificate ? hosts.filter((host) => !matchesHostname(certificate, host)) : []).map((host) => ({
      message: `the certificate in Secret "${secretName}" is not valid for host "${host}"`,
      isAdvice: isDummy(certificate!),
      value: host,
    }))
  })
