/**
 * Resolves references to Services and Secrets. A cross-namespace reference needs a ReferenceGrant in the target
 * namespace.
 */
import type { Secret, Service } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { textOfBase64 } from '../../std/base64.ts'
import { readCertificate } from '../../std/certificate.ts'
import {
  type BackendReference,
  type ConditionError,
  type Gateway,
  GRANTS,
  GROUP,
  type HttpRoute,
  type Reference,
  type ReferenceGrant,
} from './objects.ts'

/** Whether a ReferenceGrant allows `from` to reference this core-group object. */
function isGranted(view: View, from: Gateway | HttpRoute, kind: string, namespace: string, name: string): boolean {
  const { metadata, kind: fromKind } = from
  return view
    .list<ReferenceGrant>(GRANTS, namespace)
    .some(
      ({ spec }) =>
        spec.from.some(
          (entry) => entry.group === GROUP && entry.kind === fromKind && entry.namespace === metadata.namespace,
        ) && spec.to.some((entry) => entry.group === '' && entry.kind === kind && (entry.name ?? name) === name),
    )
}

/** The target's namespace, or an error if the reference is not permitted. */
function resolveNamespace(
  view: View,
  from: Gateway | HttpRoute,
  expectedKind: 'Service' | 'Secret',
  to: Reference,
): string | ConditionError {
  const { group = '', kind = expectedKind, name, namespace = from.metadata.namespace! } = to
  if (group !== '' || kind !== expectedKind)
    return { reason: 'InvalidKind', message: `${group ? `${group}/` : ''}${kind} is not a supported kind` }
  if (namespace === from.metadata.namespace || isGranted(view, from, kind, namespace, name)) return namespace
  const message = `no ReferenceGrant in ${namespace} lets ${from.kind}s of ${from.metadata.namespace} refer to ${kind} ${name}`
  return { reason: 'RefNotPermitted', message }
}

/** Resolves a backend reference to its Service. */
export function serviceOf(view: View, route: HttpRoute, to: BackendReference): Service | ConditionError {
  const namespace = resolveNamespace(view, route, 'Service', to)
  if (typeof namespace !== 'string') return namespace
  const service = view.get<Service>('services', `${namespace}/${to.name}`)
  if (!service) return { reason: 'BackendNotFound', message: `there is no Service ${namespace}/${to.name}` }
  if (service.spec.ports?.some(({ port }) => port === to.port)) return service
  return { reason: 'BackendNotFound', message: `the Service ${namespace}/${to.name} has no port ${to.port}` }
}

/** Resolves a certificate reference to the certificate text. */
export function certificateOf(view: View, gateway: Gateway, to: Reference): string | ConditionError {
  const namespace = resolveNamespace(view, gateway, 'Secret', to)
  if (typeof namespace !== 'string')
    return namespace.reason === 'InvalidKind' ? { ...namespace, reason: 'InvalidCertificateRef' } : namespace
  const text = textOfBase64(view.get<Secret>('secrets', `${namespace}/${to.name}`)?.data?.['tls.crt'] ?? '')
  if (readCertificate(text)) return text
  return { reason: 'InvalidCertificateRef', message: `there is no certificate in the Secret ${namespace}/${to.name}` }
}
