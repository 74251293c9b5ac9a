/**
 * What the CNI agents of a machine learn from the rest of the cluster. It is computed when a network is read, so a new
 * node costs the other nodes no facts.
 */

import { collectionOf } from '../etcd/store.ts'
import { recordIn } from '../node/kubelet/compact-pod.ts'
import type { Machine } from '../node/machine-state.ts'
import { leasesOf, withFlannelLeases } from '../node/network/cni/flannel.ts'
import type { MachineNetwork } from '../node/network/machine-network.ts'
import { visitSorted } from '../std/sorted.ts'
import { sharedInformerOf, type World } from './world.ts'

/** Whether a hostNetwork Pod on the machine runs the program. */
export function runsAgent(machine: Machine, agent: string): boolean {
  let found = false
  visitSorted(machine.pods, ({ pod }, uid) => {
    if (pod.spec.hostNetwork)
      found = recordIn(machine, uid)!.processes.some(
        ({ program, exiting }) => program === agent && exiting === undefined,
      )
    return !found
  })
  return found
}

export function podNetworkOf(world: World, machine: Machine): MachineNetwork {
  const nodes = collectionOf(sharedInformerOf(world, 'kube-proxies').seen, 'nodes').objects
  const network = withFlannelLeases(machine.network, leasesOf(nodes))
  const isStopped = network.backend === 'udp' && !runsAgent(machine, 'flanneld')
  return isStopped ? { ...network, flannel: { ...network.flannel, isStopped } } : network
}
