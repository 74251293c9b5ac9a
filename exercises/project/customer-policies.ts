/** Applies the shop's NetworkPolicies to a visit as if it came from the Pod with which the trials visit the shop. */

import type { NetworkPolicy, Node } from '../../engine/api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../engine/api/well-known-names.ts'
import { isEnforcing } from '../../engine/cluster/network-policies.ts'
import { machineOf, storeOf, type World } from '../../engine/cluster/world.ts'
import { CUSTOMER_POD } from '../../engine/diagnosis/model/shop.ts'
import { getObject } from '../../engine/etcd/store.ts'
import { evaluatePolicies, type PodWithPolicies, selectsPod } from '../../engine/node/network/network-policy.ts'
import type { Connection } from '../../engine/node/network/trace.ts'
import { CUSTOMER, shopObjects, shopPods } from './trials/shop.ts'

const CUSTOMER_END: PodWithPolicies = {
  pod: CUSTOMER_POD,
  namespaceLabels: { [NAMESPACE_NAME_LABEL]: CUSTOMER.namespace },
  policies: [],
}

/** An address of the Pod network, for an `ipBlock`. */
const podAddressOn = (world: World, node: string): string | undefined =>
  (getObject(storeOf(world), 'nodes', node) as Node | undefined)?.spec?.podCIDR?.split('/')[0]

/** The name of a policy that isolates the Pod which the connection reached, unless a rule admits the customer. */
export function policyAgainstCustomer(world: World, { reached }: Connection): string | undefined {
  if (reached?.location.kind !== 'pod') return undefined
  const { node, uid } = reached.location
  const pod = shopPods(world).find(({ metadata }) => metadata.uid === uid)
  if (!pod || !isEnforcing(machineOf(world, node))) return undefined
  const policies = shopObjects<NetworkPolicy>(world, 'networkpolicies.networking.k8s.io').filter(
    (policy) => policy.spec.policyTypes?.includes('Ingress') && selectsPod(policy, pod),
  )
  const packet = { ...reached.packet, source: podAddressOn(world, node) ?? reached.packet.source }
  const target = { pod, policies, namespaceLabels: undefined }
  return evaluatePolicies({ packet, source: CUSTOMER_END, target }).allowed ? undefined : policies[0]!.metadata.name
}
