/** Names the component or client that a timeline shows as the author of a write. */
import type { Fact } from '../../../../cluster/fact.ts'
import { nodePoolActorOf } from '../../../../cluster/node-pools/decisions.ts'
import type { World } from '../../../../cluster/world.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { isPodDeletionFault } from '../../../../search/faults/pod-faults.ts'
import { hasSorted } from '../../../../std/sorted.ts'
import { senderOfFact } from '../../run/fact-sender.ts'

export function actorOf(world: World, fact: Fact): string {
  if ('terminal' in fact) return 'kubectl'
  if (isPodDeletionFault(fact)) return 'PodDeletion'
  // This fact runs the program of a container, so the actor is its Pod.
  if (fact.type === 'process/timerFired')
    return (
      listObjects(world.server.store, 'pods').find(({ metadata }) => metadata.uid === fact.pod)?.metadata.name ?? ''
    )
  if (fact.type === 'machine/removed') return 'cloud-controller-manager'
  if (fact.type === 'machine/reclaimed' || fact.type === 'machine/reclaimDue') return 'node-termination-handler'
  if ('machine' in fact) return 'kubelet'
  const client = senderOfFact(fact) ?? nodePoolActorOf(fact) ?? 'kube-apiserver'
  return client.startsWith('system:node:') || hasSorted(world.machines, client) ? 'kubelet' : client
}
