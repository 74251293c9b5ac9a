/** The fallback that keeps a failing Pod from going unreported, whatever the status of its workload says. */

import { isDeleting, type KubeObject } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { lenientStore, objectsByIndex } from '../../etcd/store.ts'
import { isPodTerminal } from '../../kinds/core/pod/pod-state.ts'
import { isFault } from '../causes/lookup.ts'
import type { Chain, Inquiry } from '../model/chain.ts'
import { chainsOfPods } from './controllers.ts'

/** The Pods of every revision and of every run. */
export function allPodsOf(world: World, workload: KubeObject): readonly Pod[] {
  const store = lenientStore(world.server.store)
  const ownedBy = (owner: KubeObject, resource: string): readonly KubeObject[] =>
    objectsByIndex(store, resource, 'owner', owner.metadata.uid)
  const owners = [workload, ...ownedBy(workload, 'replicasets.apps'), ...ownedBy(workload, 'jobs.batch')]
  const pods: readonly KubeObject[] = owners.flatMap((owner) => ownedBy(owner, 'pods'))
  return pods as readonly Pod[]
}

/** The faults of those Pods that are meant to be running. */
export const failingPodChains = (inquiry: Inquiry, pods: readonly Pod[]): readonly Chain[] =>
  chainsOfPods(
    inquiry,
    pods.filter((pod) => !isPodTerminal(pod) && !isDeleting(pod)),
  ).filter(isFault)
