/** Reads the edges of built-in kinds, apart from Ingresses and the dependencies of Pods. */
import type { LabelSelector } from '../../../api/selector.ts'
import { kindOf, namespaceOf } from '../../model/identity.ts'
import type { Manifest } from '../../model/manifest.ts'
import type { FieldValue, ObjectReference, ReferenceByName, ReferenceBySelector } from './edge.ts'
import {
  fieldAt,
  isLabels,
  itemsAt,
  portAt,
  referenceByName,
  rootFieldOf,
  selectorIn,
  stringAt,
  stringFieldAt,
  type UntypedField,
} from './fields.ts'

export const specFieldOf = ({ object }: Manifest): UntypedField => fieldAt(rootFieldOf(object), 'spec')

const podSelectorEdges = (
  from: Manifest,
  purpose: ReferenceBySelector['purpose'],
  field: string,
  selector: LabelSelector | undefined,
): readonly ReferenceBySelector[] =>
  selector ? [{ from, purpose, path: ['spec', field], kind: 'Pod', namespaces: [namespaceOf(from)], selector }] : []

/** A Service with an empty selector selects no Pods, so it has no edge. */
export function serviceEdges(from: Manifest): readonly ReferenceBySelector[] {
  const { value } = fieldAt(specFieldOf(from), 'selector')
  const selects =
    isLabels(value) && Object.keys(value).length > 0 && stringAt(specFieldOf(from), 'type') !== 'ExternalName'
  return podSelectorEdges(from, 'endpoints', 'selector', selects ? { matchLabels: value } : undefined)
}

export const budgetEdges = (from: Manifest): readonly ReferenceBySelector[] =>
  podSelectorEdges(from, 'budget', 'selector', selectorIn(fieldAt(specFieldOf(from), 'selector')))

/** A NetworkPolicy without a `podSelector` selects all Pods of its namespace. */
export function policyEdges(from: Manifest): readonly ReferenceBySelector[] {
  const field = fieldAt(specFieldOf(from), 'podSelector')
  return podSelectorEdges(from, 'policy', 'podSelector', field.value ? selectorIn(field) : {})
}

export const statefulSetEdges = (from: Manifest): readonly ReferenceByName[] =>
  referenceByName(fieldAt(specFieldOf(from), 'serviceName'), {
    kind: 'Service',
    group: '',
    namespace: namespaceOf(from),
  }).map((one) => ({ ...one, from, purpose: 'governing-service' }))

export const scaleTargetEdges = (
  from: Manifest,
  reference: UntypedField,
  containers: readonly (FieldValue | undefined)[],
  defaultKind = '',
): readonly ReferenceByName[] =>
  referenceByName(fieldAt(reference, 'name'), {
    kind: stringAt(reference, 'kind') ?? defaultKind,
    namespace: namespaceOf(from),
  }).map((one) => ({
    ...one,
    from,
    purpose: 'scale-target',
    containers: containers.filter((container) => container !== undefined),
  }))

export const autoscalerEdges = (from: Manifest): readonly ReferenceByName[] =>
  scaleTargetEdges(
    from,
    fieldAt(specFieldOf(from), 'scaleTargetRef'),
    itemsAt(specFieldOf(from), 'metrics').map((metric) => stringFieldAt(metric, 'containerResource', 'container')),
  )

/** Every cluster has these, whether or not the simulated one does. */
export const isDefaultRole = ({ kind, name }: ObjectReference): boolean =>
  (kind === 'ClusterRole' && /^(?:system:.*|cluster-admin|admin|edit|view)$/.test(name)) ||
  (kind === 'Role' && /^(?:system:.*|extension-apiserver-authentication-reader)$/.test(name))

/** In a RoleBinding, a ServiceAccount without a namespace is in that of the binding. */
export function bindingEdges(from: Manifest): readonly ReferenceByName[] {
  const root = rootFieldOf(from.object)
  const bindingNamespace = kindOf(from) === 'RoleBinding' ? namespaceOf(from) : ''
  const kind = stringAt(root, 'roleRef', 'kind') ?? ''
  const role = { kind, group: 'rbac.authorization.k8s.io', namespace: kind === 'Role' ? bindingNamespace : '' }
  const accounts = itemsAt(root, 'subjects').flatMap((subject) => {
    const namespace = stringAt(subject, 'namespace') ?? bindingNamespace
    const isAccount = stringAt(subject, 'kind') === 'ServiceAccount' && namespace !== ''
    return isAccount ? referenceByName(fieldAt(subject, 'name'), { kind: 'ServiceAccount', group: '', namespace }) : []
  })
  return [
    ...referenceByName(fieldAt(root, 'roleRef', 'name'), role).map(
      (one): ReferenceByName => ({ ...one, from, purpose: 'role' }),
    ),
    ...accounts.map((one): ReferenceByName => ({ ...one, from, purpose: 'subject' })),
  ]
}

const HTTPS_PORT = 443

function serviceCallEdges(from: Manifest, service: UntypedField): readonly ReferenceByName[] {
  const namespace = stringAt(service, 'namespace')
  const port = portAt(service, 'port') ?? { value: HTTPS_PORT, path: service.path }
  const named = namespace ? referenceByName(fieldAt(service, 'name'), { kind: 'Service', group: '', namespace }) : []
  return named.map((one) => ({ ...one, from, purpose: 'webhook', port }))
}

export const webhookEdges = (from: Manifest): readonly ReferenceByName[] =>
  itemsAt(rootFieldOf(from.object), 'webhooks').flatMap((one) =>
    serviceCallEdges(from, fieldAt(one, 'clientConfig', 'service')),
  )

export const conversionEdges = (from: Manifest): readonly ReferenceByName[] =>
  serviceCallEdges(from, fieldAt(specFieldOf(from), 'conversion', 'webhook', 'clientConfig', 'service'))

export const apiServiceEdges = (from: Manifest): readonly ReferenceByName[] =>
  serviceCallEdges(from, fieldAt(specFieldOf(from), 'service'))
