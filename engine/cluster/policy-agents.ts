/** Finds out whether anything enforces NetworkPolicies. As in a real cluster, that takes an agent on the nodes. */
import { listObjects } from '../etcd/store.ts'
import { sortedValues } from '../std/sorted.ts'
import { isEnforcing, POLICY_AGENT } from './network-policies.ts'
import { runsAgent } from './pod-network.ts'
import { storeOf, type World } from './world.ts'

const CALICO_AGENT = 'calico-node'
const POLICY_AGENTS = [POLICY_AGENT, CALICO_AGENT]

/** An agent that is installed counts even if it has not started yet. */
export function hasUnenforcedPolicies(world: World): boolean {
  const store = storeOf(world)
  return (
    listObjects(store, 'networkpolicies.networking.k8s.io').length > 0 &&
    !listObjects(store, 'daemonsets.apps').some(({ metadata }) => POLICY_AGENTS.includes(metadata.name)) &&
    !sortedValues(world.machines).some((machine) => isEnforcing(machine) || runsAgent(machine, CALICO_AGENT))
  )
}
