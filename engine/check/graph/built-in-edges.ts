/**
 * Reads the edges of built-in kinds, apart from Ingresses and the dependencies of Pods. An edge is a field that names another object or
 * selects objects by label.
 */
import type { LabelSelector } from '../../api/selector.ts'
import { kindOf, namespaceOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { NamedEdge, Part, SelectorEdge, Target } from './edge.ts'
import { type Field, fieldAt, isLabels, itemsAt, naming, partAt, portAt, rootOf, selectorIn, textAt } from './fields.ts'

export const specOf = ({ object }: Manifest): Field => fieldAt(rootOf(object), 'spec')

const podSelectorEdges = (
  from: Manifest,
  purpose: SelectorEdge['purpose'],
  field: string,
  selector: LabelSelector | undefined,
): readonly SelectorEdge[] =>
  selector ? [{ from, purpose, path: ['spec', field], kind: 'Pod', namespaces: [namespaceOf(from)], selector }] : []

/** A Service with an empty selector has none. */
export function serviceEdges(from: Manifest): readonly SelectorEdge[] {
  const { value } = fieldAt(specOf(from), 'selector')
  const selects = isLabels(value) && Object.keys(value).length > 0 && textAt(specOf(from), 'type') !== 'ExternalName'
  return podSelectorEdges(from, 'endpoints', 'selector', selects ? { matchLabels: value } : undefined)
}

export const budgetEdges = (from: Manifest): readonly SelectorEdge[] =>
  podSelectorEdges(from, 'budget', 'selector', selectorIn(fieldAt(specOf(from), 'selector')))

export function policyEdges(from: Manifest): readonly SelectorEdge[] {
  const field = fieldAt(specOf(from), 'podSelector')
  return podSelectorEdges(from, 'policy', 'podSelector', field.value ? selectorIn(field) : {})
}

export const statefulSetEdges = (from: Manifest): readonly NamedEdge[] =>
  naming(fieldAt(specOf(from), 'serviceName'), { kind: 'Service', group: '', namespace: namespaceOf(from) }).map(
    (one) => ({ ...one, from, purpose: 'governing-service' }),
  )

export const scaling = (
  from: Manifest,
  reference: Field,
  containers: readonly (Part | undefined)[],
  defaultKind = '',
): readonly NamedEdge[] =>
  naming(fieldAt(reference, 'name'), {
    kind: textAt(reference, 'kind') ?? defaultKind,
    namespace: namespaceOf(from),
  }).map((one) => ({
    ...one,
    from,
    purpose: 'scale-target',
    containers: containers.filter((part) => part !== undefined),
  }))

export const autoscalerEdges = (from: Manifest): readonly NamedEdge[] =>
  scaling(
    from,
    fieldAt(specOf(from), 'scaleTargetRef'),
    itemsAt(specOf(from), 'metrics').map((metric) => partAt(metric, 'containerResource', 'container')),
  )

/** Every cluster has these, whether or not the simulated one does. */
export const isDefaultRole = ({ kind, name }: Target): boolean =>
  (kind === 'ClusterRole' && /^(?:system:.*|cluster-admin|admin|edit|view)$/.test(name)) ||
  (kind === 'Role' && /^(?:system:.*|extension-apiserver-authentication-reader)$/.test(name))

/** In a RoleBinding, a ServiceAccount without a namespace is in that of the binding. */
export function bindingEdges(from: Manifest): readonly NamedEdge[] {
  const root = rootOf(from.object)
  const bindingNamespace = kindOf(from) === 'RoleBinding' ? namespaceOf(from) : ''
  const kind = textAt(root, 'roleRef', 'kind') ?? ''
  const role = { kind, group: 'rbac.authorization.k8s.io', namespace: kind === 'Role' ? bindingNamespace : '' }
  const accounts = itemsAt(root, 'subjects').flatMap((subject) => {
    const namespace = textAt(subject, 'namespace') ?? bindingNamespace
    const isAccount = textAt(subject, 'kind') === 'ServiceAccount' && namespace !== ''
    return isAccount ? naming(fieldAt(subject, 'name'), { kind: 'ServiceAccount', group: '', namespace }) : []
  })
  return [
    ...naming(fieldAt(root, 'roleRef', 'name'), role).map((one): NamedEdge => ({ ...one, from, purpose: 'role' })),
    ...accounts.map((one): NamedEdge => ({ ...one, from, purpose: 'subject' })),
  ]
}

const HTTPS_PORT = 443

function serviceCallEdges(from: Manifest, service: Field): readonly NamedEdge[] {
  const namespace = textAt(service, 'namespace')
  const port = portAt(service, 'port') ?? { value: HTTPS_PORT, path: service.path }
  const named = namespace ? naming(fieldAt(service, 'name'), { kind: 'Service', group: '', namespace }) : []
  return named.map((one) => ({ ...one, from, purpose: 'webhook', port }))
}

export const webhookEdges = (from: Manifest): readonly NamedEdge[] =>
  itemsAt(rootOf(from.object), 'webhooks').flatMap((one) =>
    serviceCallEdges(from, fieldAt(one, 'clientConfig', 'service')),
  )

export const conversionEdges = (from: Manifest): readonly NamedEdge[] =>
  serviceCallEdges(from, fieldAt(specOf(from), 'conversion', 'webhook', 'clientConfig', 'service'))

export const apiServiceEdges = (from: Manifest): readonly NamedEdge[] =>
  serviceCallEdges(from, fieldAt(specOf(from), 'service'))
