/** Invariants and liveness properties of ReplicaSets. */

import type { Pod, ReplicaSet } from '../api/types.generated.ts'
import { isUnconfirmedCreation } from '../cluster/faults/lost-requests.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { changesSince, compactedTo, getObject, listObjects, objectsByIndex } from '../etcd/store.ts'
import { isPodActive } from '../kinds/core/pod/pod-state.ts'
import { always, eachStep, eventually, type Property, sometimes, type Violation } from '../search/property.ts'
import { minutes } from '../std/time.ts'
import { changesOwnedCount, hasNodes, hasObservedGeneration, hasReplicas } from './preconditions.ts'
import { isPodQuotaExhausted } from './resourcequota.ts'
import { exceedsReplicas, observesFutureGeneration } from './workload-status.ts'

const podsOf = (world: World, replicaSet: ReplicaSet): readonly Pod[] =>
  objectsByIndex(storeOf(world), 'pods', 'owner', replicaSet.metadata.uid)

function findViolations(world: World, replicaSet: ReplicaSet): readonly Violation[] {
  const desired = replicaSet.spec.replicas ?? 1
  const count = podsOf(world, replicaSet).filter(isPodActive).length
  const object = `ReplicaSet ${replicaSet.metadata.namespace}/${replicaSet.metadata.name}`
  if (count < desired && isPodQuotaExhausted(world, replicaSet.metadata.namespace)) return []
  return count === desired ? [] : [{ object, message: `it wants ${desired} Pods and has ${count}` }]
}

/** The highest replica count in the retained history, because a plan may date from before a scale-down. */
function maxRecentReplicas(world: World, { metadata, spec, status }: ReplicaSet): number {
  const key = `${metadata.namespace}/${metadata.name}`
  const versions = (changesSince(storeOf(world), compactedTo(storeOf(world))) ?? [])
    .filter((change) => change.resource === 'replicasets.apps' && change.key === key)
    .map(({ before }) => (before as ReplicaSet | undefined)?.spec.replicas ?? 0)
  return Math.max(spec.replicas ?? 1, status?.replicas ?? 0, ...versions)
}

/**
 * A controller that loses the response to a creation takes it as failed, as upstream's does. If it retries before its watch shows the
 * Pod, it creates another, and deletes the excess later. Each such Pod therefore allows one extra Pod in its own ReplicaSet.
 */
const countConfirmed = (world: World, pods: readonly Pod[]): number =>
  pods.filter(({ metadata }) => !isUnconfirmedCreation(world, metadata.uid)).length

export const replicaSetProperties: readonly Property[] = [
  eachStep('a ReplicaSet never has more Pods than its highest desired replica count', {
    because: 'a controller that reads its own writes does not create duplicates',
    of: 'pods',
    exercised: (change) => !change.before && changesOwnedCount('ReplicaSet', change),
    check: ({ before, after }, world) => {
      const owner =
        !before && after?.metadata.ownerReferences?.find(({ controller, kind }) => controller && kind === 'ReplicaSet')
      if (!owner || !after) return undefined
      const replicaSet = getObject(storeOf(world), 'replicasets.apps', `${after.metadata.namespace}/${owner.name}`)
      if (!replicaSet || replicaSet.metadata.uid !== owner.uid) return undefined
      const active = podsOf(world, replicaSet).filter(isPodActive)
      const count = countConfirmed(world, active)
      return count > (replicaSet.spec.replicas ?? 1) && count > maxRecentReplicas(world, replicaSet)
        ? `${replicaSet.metadata.name} wants ${replicaSet.spec.replicas} Pods and now has ${active.length}`
        : undefined
    },
  }),
  always('readyReplicas of a ReplicaSet never exceeds replicas', {
    because: 'a rolling update would scale down Pods that still serve traffic',
    appliesTo: hasNodes,
    of: 'replicasets.apps',
    exercised: hasReplicas('ready'),
    check: exceedsReplicas('ready'),
  }),
  always('a ReplicaSet has not observed a generation that does not exist yet', {
    because: 'observedGeneration identifies the spec that the status describes',
    of: 'replicasets.apps',
    exercised: hasObservedGeneration,
    check: observesFutureGeneration,
  }),
  eventually('every ReplicaSet has its desired number of Pods, as far as its quota allows', {
    because: 'once faults stop, the cluster must converge on the desired state',
    within: minutes(8),
    of: 'pods',
    exercised: (change) => changesOwnedCount('ReplicaSet', change),
    check: (world) =>
      (listObjects(storeOf(world), 'replicasets.apps') as ReplicaSet[])
        .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
        .flatMap((replicaSet) => findViolations(world, replicaSet)),
  }),
  sometimes('a lost Pod was replaced', {
    because: 'the search must cover Pod replacement',
    of: 'pods',
    isReached: ({ before, after }, world) => !before && after !== undefined && world.now > minutes(1),
  }),
]
