/**
 * The NetworkPolicy kind, which restricts the ingress and egress traffic of the Pods that it selects.
 *
 * Upstream: pkg/registry/networking/networkpolicy, pkg/apis/networking/v1/defaults.go
 */
import { every, filling } from '../../../api/filling.ts'
import { defineKind } from '../../../api/kind.ts'
import type { NetworkPolicy, NetworkPolicyPort, NetworkPolicySpec } from '../../../api/types.generated.ts'
import { AGE, age, NAME, selectorText, text } from '../../columns.ts'
import { specChanged } from '../../doors.ts'
import { validateNetworkPolicy } from './validate.ts'

const ports = every<NetworkPolicyPort>(filling({ protocol: 'TCP' }))

const spec = filling<NetworkPolicySpec>(
  { policyTypes: ({ egress }) => (egress?.length ? ['Ingress', 'Egress'] : ['Ingress']) },
  { ingress: every(filling({}, { ports })), egress: every(filling({}, { ports })) },
)

export const networkPolicyKind = defineKind<NetworkPolicy>({
  resource: 'networkpolicies.networking.k8s.io',
  defaults: filling<NetworkPolicy>({}, { spec }),
  validate: validateNetworkPolicy,
  validateUpdate: validateNetworkPolicy,
  bumpsGeneration: specChanged,
  columns: [NAME, text('Pod-Selector'), AGE],
  row: ({ metadata, spec }, nowUnix) => [
    metadata.name,
    selectorText(spec?.podSelector),
    age(metadata.creationTimestamp, nowUnix),
  ],
})
