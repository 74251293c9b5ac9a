/**
 * NetworkPolicy enforcement. Flannel does not enforce policies; an agent on each node evaluates the first packet of
 * every connection of a selected Pod. Calico does the same for the Pods that it attached. Without either, all traffic
 * is allowed.
 *
 * Upstream: sigs.k8s.io/kube-network-policies (pkg/dataplane): nftables with an NFQUEUE
 * Left out: the agent's watch latency. Established connections are never re-evaluated.
 */

import type { NetworkPolicy, Pod } from '../api/types.generated.ts'
import { getObject, listObjects } from '../etcd/store.ts'
import type { Machine } from '../node/machine-state.ts'
import { calicoRouteFor } from '../node/network/cni/calico.ts'
import { leaseFor } from '../node/network/cni/flannel.ts'
import { podAt } from '../node/network/machine-network.ts'
import {
  evaluatePolicies,
  type PodWithPolicies,
  type PolicyDecision,
  selectsPod,
} from '../node/network/network-policy.ts'
import type { NetworkTopology } from '../node/network/topology.ts'
import { parseIpv4 } from '../std/ipv4.ts'
import { getSorted, sortedValues } from '../std/sorted.ts'
import { runsAgent } from './pod-network.ts'
import { storeOf, type World } from './world.ts'

const POLICIES = 'networkpolicies.networking.k8s.io'

export const POLICY_AGENT = 'kube-network-policies'

/**
 * Whether a machine enforces policies: the agent runs there in a hostNetwork Pod, or the machine represents a node of
 * the user's real cluster (`isStandIn`), which is assumed to enforce them.
 */
export const isEnforcing = (machine: Machine): boolean => machine.isStandIn || runsAgent(machine, POLICY_AGENT)

interface PodOnNode extends PodWithPolicies {
  readonly node: string
  /** Felix's rules stay in the kernel, so they apply even while calico-node is down. */
  readonly isOnCalico: boolean
}

/** The Pod with this Pod IP. `near` is any machine that knows the other nodes' Pod CIDRs. */
function findPodByIp(
  world: World,
  near: string,
  address: string,
  network: NetworkTopology['network'],
): PodOnNode | undefined {
  const nearNetwork = network(near)
  const node =
    (nearNetwork && !podAt(nearNetwork, address)
      ? (calicoRouteFor(nearNetwork, address) ?? leaseFor(nearNetwork, address))?.node
      : undefined) ?? near
  const machine = getSorted(world.machines, node)
  const link = machine && podAt(machine.network, address)
  const localPod = link && getSorted(machine.pods, link.uid)?.pod
  if (!localPod) return undefined
  const { namespace, name } = localPod.metadata
  const store = storeOf(world)
  const pod = (getObject(store, 'pods', `${namespace}/${name}`) ?? localPod) as Pod
  const policies = listObjects(store, POLICIES, namespace) as readonly NetworkPolicy[]
  return {
    node,
    isOnCalico: link.cali !== undefined,
    pod,
    namespaceLabels: getObject(store, 'namespaces', namespace!)?.metadata.labels,
    policies: policies.filter((policy) => selectsPod(policy, pod)),
  }
}

/** The IPs of the Pods on a node that a policy selects; undefined if the agent does not run there. */
export function policySelectedIps(world: World, node: string): readonly string[] | undefined {
  const machine = getSorted(world.machines, node)!
  if (!isEnforcing(machine)) return undefined
  return sortedValues(machine.network.pods)
    .map(({ address }) => address)
    .filter((address) => findPodByIp(world, node, address, () => undefined)!.policies.length > 0)
    .sort((one, other) => parseIpv4(one)! - parseIpv4(other)!)
}

const unenforcedVerdict = (node: string, { pod, policies }: PodWithPolicies): PolicyDecision => {
  const names = policies.map(({ metadata }) => metadata.name).join(', ')
  return {
    allowed: true,
    reasons: [`${pod.metadata.name} is selected by ${names}, but nothing on ${node} enforces policies`],
  }
}

/** Evaluates a new connection. Only the agents on the source and destination nodes take part. */
export function policyEvaluator(
  world: World,
  network: NetworkTopology['network'],
): NonNullable<NetworkTopology['checkPolicies']> {
  return (node, hook, packet) => {
    const source = findPodByIp(world, node, packet.source, network)
    const target = findPodByIp(world, node, packet.destination, network)
    const selected = [source, hook === 'POSTROUTING' ? target : undefined].find(
      (one) => one && one.node === node && one.policies.length > 0,
    )
    if (!selected) return undefined
    return selected.isOnCalico || isEnforcing(getSorted(world.machines, node)!)
      ? evaluatePolicies({ packet, source, target })
      : unenforcedVerdict(node, selected)
  }
}
