/**
 * Finds a claim whose Pods seem to share a volume, but do not. If its PersistentVolume is a hostPath and the Pods run on different nodes,
 * each sees the directory of its own node.
 */

import { type KubeObject, keyFor } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { isDaemonPod } from '../../cluster/evict-pods.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { getObject, listObjects } from '../../etcd/store.ts'
import { isPodActive } from '../../kinds/core/pod/pod-state.ts'
import { unique } from '../../std/lists.ts'
import { unpinnedHostPathOf } from '../gaps/notes.ts'
import type { Link } from '../model/chain.ts'
import { describeShows } from '../model/evidence.ts'
import { referenceTo } from '../model/subject.ts'

/** The claims whose files a Pod may expect to share. A DaemonSet means to use the directory of each node, as a log collector does. */
const sharedClaimsOf = (pod: Pod): readonly string[] =>
  isDaemonPod(pod)
    ? []
    : (pod.spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [])

function splitClaimLink(world: World, namespace: string | undefined, claim: string): Link | undefined {
  const store = storeOf(world)
  const volumeName = getObject(store, 'persistentvolumeclaims', keyFor(namespace, claim))?.spec?.volumeName
  const volume = volumeName ? getObject(store, 'persistentvolumes', volumeName) : undefined
  const path = volume && unpinnedHostPathOf(volume)
  if (!volume || !path) return undefined
  const users = listObjects(store, 'pods', namespace).filter(
    (pod) => isPodActive(pod) && sharedClaimsOf(pod).includes(claim),
  )
  const nodes = unique(users.flatMap(({ spec }) => spec.nodeName ?? []))
  if (nodes.length < 2) return undefined
  const object = referenceTo('persistentvolumes', volume)
  return {
    cause: { type: 'observed-claim-on-several-nodes', claim, path, nodes },
    object,
    field: ['spec', 'hostPath'],
    evidence: [describeShows(object, 'HostPath')],
  }
}

/**
 * Examines `stored` if it is a claim, and otherwise the claims of its Pods.
 * @param pods The Pods of `stored`, if it is a Pod or a workload.
 */
export function splitClaims(world: World, stored: KubeObject, pods: readonly Pod[]): readonly Link[] {
  const { name, namespace } = stored.metadata
  const claims = stored.kind === 'PersistentVolumeClaim' ? [name] : unique(pods.flatMap(sharedClaimsOf))
  return claims.flatMap((claim) => splitClaimLink(world, namespace, claim) ?? [])
}
