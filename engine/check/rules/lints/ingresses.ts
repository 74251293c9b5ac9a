/** Checks the routes and certificates of Ingresses. */

import type { Ingress, Secret, Service } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { serviceBackendsOf } from '../../../links/backends.ts'
import { exclusiveRoutesOf } from '../../../links/ingress/hosts.ts'
import { textOfBase64 } from '../../../std/base64.ts'
import { memoize } from '../../../std/cache.ts'
import { type Certificate, matchesHostname, readCertificate } from '../../../std/certificate.ts'
import { addTo } from './input/label-index.ts'
import type { LintContext, LintResult } from './input/lint.ts'
import { storedObject, storedObjects } from './input/lint-input.ts'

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
