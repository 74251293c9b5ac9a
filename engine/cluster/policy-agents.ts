/** Finds out whether anything enforces NetworkPolicies. As in a real cluster, that takes an agent on the nodes. */
import { listObjects } from '../etcd/store.ts'
import { sortedValues } from '../std/sorted.ts'
import { runsAgent } from './pod-network.ts'
import { storeOf, type World } from './world.ts'

const POLICY_AGENTS = ['kube-network-policies', 'calico-node']

/** An agent that is installed counts even if it has not started yet. A stand-in machine enforces policies without one. */
export function hasUnenforcedPolicies(world: World): boolean {
  const store = storeOf(world)
  return (
    listObjects(store, 'networkpolicies.networking.k8s.io').length > 0 &&
    !listObjects(store, 'daemonsets.apps').some(({ metadata }) => POLICY_AGENTS.includes(metadata.name)) &&
    !sortedValues(world.machines).some((one) => one.isStandIn || POLICY_AGENTS.some((agent) => runsAgent(one, agent)))
  )
}
