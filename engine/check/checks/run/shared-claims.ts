/**
 * Keeps an expectation from holding if two Pods could share a ReadWriteOnce claim only because the assumed StorageClass put them on one
 * node. With a disk that is attached to nodes, the second Pod may get another node, and never start.
 *
 * This concerns expectations on the status of those Pods or on requests, unless they only forbid connections. To get a
 * verdict, the user adds the StorageClass to `manifests`, or sets `addOns: [local-path-storage]` if the volumes are
 * local.
 */
import { keyFor } from '../../../api/object.ts'
import { matchesSelector } from '../../../api/selector.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { HOSTNAME_LABEL } from '../../../api/well-known-names.ts'
import type { World } from '../../../cluster/world.ts'
import { objectsSeenBy } from '../../../conditions/seen-objects.ts'
import { claimKeysOf } from '../../../diagnosis/storage/pod-volumes.ts'
import { collectionOf, getObject } from '../../../etcd/store.ts'
import { activePodsOf } from '../../../search/faults/targets.ts'
import { groupBy } from '../../../std/group-by.ts'
import { conditionsOf, type Expectation } from '../file/check-file.ts'
import { allowedNodesOf } from './allowed-nodes.ts'
import type { CheckRun } from './check-run.ts'
import { workloadOfObject, workloadOfPod } from './pod-workload.ts'
import { dependsOnStartedPods } from './unknown-effects.ts'

const requiresNodeOf = ({ spec }: Pod, other: Pod): boolean =>
  (spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []).some(
    ({ topologyKey, labelSelector }) =>
      topologyKey === HOSTNAME_LABEL && matchesSelector(labelSelector, other.metadata.labels),
  )

function hasChoiceOfNodes(world: World, pod: Pod): boolean {
  const { store } = world.server
  const owner = pod.metadata.ownerReferences?.[0]
  const replicaSet = owner && getObject(store, 'replicasets.apps', keyFor(pod.metadata.namespace, owner.name))
  if (replicaSet?.spec?.template?.spec?.nodeName) return false
  return allowedNodesOf(world, pod).length > 1
}

function isSharedByGuess(world: World, claim: string, pods: readonly Pod[]): boolean {
  const spec = getObject(world.server.store, 'persistentvolumeclaims', claim)?.spec
  if (spec?.storageClassName !== 'local-path' || spec.accessModes?.join() !== 'ReadWriteOnce') return false
  const independent = pods.filter((pod) => !pods.some((other) => other !== pod && requiresNodeOf(pod, other)))
  return new Set(independent).size > 1 && independent.some((pod) => hasChoiceOfNodes(world, pod))
}

/** `before` is undefined at the start of the run. */
export function observeSharedClaims(run: CheckRun, before?: World): void {
  const { world, initial } = run
  if (!initial.assumesLocalStorage) return
  if (before && collectionOf(before.server.store, 'pods') === collectionOf(world.server.store, 'pods')) return
  const uses = activePodsOf(world)
    .filter(({ spec }) => spec.nodeName)
    .flatMap((pod) => claimKeysOf(pod).map((claim) => ({ pod, claim })))
  for (const [claim, ofClaim] of groupBy(uses, (use) => use.claim)) {
    const pods = ofClaim.map(({ pod }) => pod)
    if (!isSharedByGuess(world, claim, pods)) continue
    const added = pods.map((pod) => [workloadOfPod(world, pod), claim] as const)
    run.sharedClaims = new Map([...(run.sharedClaims ?? []), ...added])
  }
}

/** A request may reach any workload through the calls of others. */
function claimBehind(expectation: Expectation, { initial, world, sharedClaims }: CheckRun): string | undefined {
  const conditions = conditionsOf(expectation)
  if (!dependsOnStartedPods(expectation)) return undefined
  if (conditions.some((one) => one.connectionTests.length + one.trafficQueries.length > 0))
    return [...sharedClaims!.values()][0]
  return conditions
    .flatMap((one) => objectsSeenBy(one, { ...initial, world }))
    .flatMap((object) => sharedClaims!.get(workloadOfObject(world, object)) ?? [])[0]
}

/** For the end of a run, because a violation stands with any storage. */
export function reportSharedClaims(run: CheckRun): void {
  if (!run.sharedClaims) return
  for (const monitor of run.monitors) {
    const claim = monitor.isReached && claimBehind(monitor.expectation, run)
    if (claim) monitor.unmodelled ??= { type: 'shared-claim', claim }
  }
}
