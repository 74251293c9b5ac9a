/** The rows for the selectors, scale targets, bindings and webhooks of built-in kinds. */
import type { LabelSelector } from '../../api/selector.ts'
import type { FieldValue, SelectedPort, SelectorEdge } from '../edge.ts'
import {
  fieldAt,
  isLabels,
  itemsAt,
  namespaceIn,
  portAt,
  selectorIn,
  stringAt,
  stringFieldAt,
  type UntypedField,
} from '../fields.ts'
import { inNamedNamespace, type Row, SERVICE } from '../row.ts'

const podSelectorEdge = (
  root: UntypedField,
  purpose: SelectorEdge['purpose'],
  field: string,
  selector: LabelSelector | undefined,
): SelectorEdge | undefined =>
  selector && { purpose, path: ['spec', field], kind: 'Pod', namespaces: [namespaceIn(root)], selector }

/** Without a `targetPort`, a Service forwards to the number of its own port. */
const targetPortsOf = (service: UntypedField): readonly SelectedPort[] =>
  itemsAt(service, 'spec', 'ports').flatMap((item) => {
    const target = portAt(item, 'targetPort')
    const port = target?.value ? target : portAt(item, 'port')
    return port ? { ...port, of: 'container' } : []
  })

/** A Service with an empty selector selects no Pods, so it has no edge. */
export const SERVICE_ENDPOINTS: Row = {
  when: (service) => stringAt(service, 'spec', 'type') !== 'ExternalName',
  selects: (service) => {
    const { value } = fieldAt(service, 'spec', 'selector')
    const selector = isLabels(value) && Object.keys(value).length > 0 ? { matchLabels: value } : undefined
    const edge = podSelectorEdge(service, 'endpoints', 'selector', selector)
    return edge && { ...edge, ports: targetPortsOf(service) }
  },
}

export const BUDGET_PODS: Row = {
  at: 'spec.selector',
  selects: (selector, budget) => podSelectorEdge(budget, 'budget', 'selector', selectorIn(selector)),
}

/** A NetworkPolicy without a `podSelector` selects all Pods of its namespace. */
export const POLICY_PODS: Row = {
  selects: (policy) => {
    const field = fieldAt(policy, 'spec', 'podSelector')
    return podSelectorEdge(policy, 'policy', 'podSelector', field.value ? selectorIn(field) : {})
  },
}

export const scaleTarget = (
  at: string,
  containersIn: (spec: UntypedField) => readonly (FieldValue | undefined)[],
  defaultKind = '',
): Row => ({
  at,
  purpose: 'scale-target',
  to: (reference) => ({ kind: stringAt(reference, 'kind') ?? defaultKind }),
  details: (_, root) => ({ containers: containersIn(fieldAt(root, 'spec')).filter((one) => one !== undefined) }),
})

export const AUTOSCALER_TARGET: Row = scaleTarget('spec.scaleTargetRef', (spec) =>
  itemsAt(spec, 'metrics').map((metric) => stringFieldAt(metric, 'containerResource', 'container')),
)

const isRoleBinding = (binding: UntypedField): boolean => stringAt(binding, 'kind') === 'RoleBinding'

const hasNamespace = (reference: UntypedField): boolean => stringAt(reference, 'namespace') !== undefined

export const BINDING: readonly Row[] = [
  {
    at: 'roleRef',
    purpose: 'role',
    to: (role, binding) => {
      const kind = stringAt(role, 'kind') ?? ''
      const namespace = kind === 'Role' && isRoleBinding(binding) ? namespaceIn(binding) : ''
      return { kind, group: 'rbac.authorization.k8s.io', namespace }
    },
  },
  {
    at: 'subjects.*',
    // In a RoleBinding, a ServiceAccount without a namespace is in that of the binding.
    when: (subject, binding) =>
      stringAt(subject, 'kind') === 'ServiceAccount' && (hasNamespace(subject) || isRoleBinding(binding)),
    purpose: 'subject',
    to: inNamedNamespace({ kind: 'ServiceAccount', group: '' }),
  },
]

const HTTPS_PORT = 443

/** A Service that the API server calls. */
export const webhookService = (at: string): Row => ({
  at,
  when: hasNamespace,
  purpose: 'webhook',
  to: inNamedNamespace(SERVICE),
  details: (service) => ({ port: portAt(service, 'port') ?? { value: HTTPS_PORT, path: service.path } }),
})
