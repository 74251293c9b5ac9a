/**
 * Keeps an expectation from holding if a Pod could leave a lost zone only because the StorageClass of its claim is made up. The volumes of
 * such a class can be used anywhere, whereas a real disk stays in its zone.
 *
 * For example, a database has a claim of the class `gp2`, which is not in the manifests, and the only node of its zone is drained. Here the
 * Pod starts in another zone, and on Amazon EKS it stays Pending.
 */

import type { Node, Pod } from '../../../api/types.generated.ts'
import { HOSTNAME_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { isShared } from '../../../controllers/csi/topology.ts'
import { claimKeysOf } from '../../../diagnosis/storage/pod-volumes.ts'
import { getObject, objectChangesSince } from '../../../etcd/store.ts'
import { hasUntolerated } from '../../../scheduler/tolerations.ts'
import { nodeLabelsOf, workerNodes } from '../../../search/faults/targets.ts'
import type { MovedVolume } from '../../findings/checks/unmodelled.ts'
import type { CheckRun } from './check-run.ts'
import { snapshotOf } from './monitors.ts'
import { workloadOfPod } from './pod-workload.ts'
import { workloadsConcerning } from './program-gaps.ts'
import { dependsOnStartedPods } from './unknown-effects.ts'

/**
 * Whether the Pod could be scheduled on the node, as far as cordons and taints go. A node that is not ready has a taint
 * too.
 */
function acceptsPod(world: World, name: string, { spec }: Pod): boolean {
  const node = getObject(world.server.store, 'nodes', name) as Node | undefined
  const { unschedulable, taints = [] } = node?.spec ?? {}
  return node !== undefined && !unschedulable && !hasUntolerated(taints, spec.tolerations)
}

/**
 * Describes the move if the Pod was bound outside the zone or node where its claim was first used, and a real disk
 * would have prevented that.
 */
function moveOf({ world, initial, check }: CheckRun, pod: Pod, claim: string): MovedVolume | undefined {
  const spec = getObject(world.server.store, 'persistentvolumeclaims', claim)?.spec
  const scope = initial.guessedVolumeScopes?.get(spec?.storageClassName ?? '')
  if (!scope || isShared(spec?.accessModes)) return undefined
  const firstNode = allPods(initial.world).find((one) => claimKeysOf(one).includes(claim))?.spec.nodeName
  const label = scope === 'zone' ? ZONE_LABEL : HOSTNAME_LABEL
  const from = firstNode && nodeLabelsOf(initial.world, firstNode)[label]
  if (!from || nodeLabelsOf(world, pod.spec.nodeName!)[label] === from) return undefined
  const nodesThere = (state: World): readonly string[] =>
    workerNodes(state).filter((node) => nodeLabelsOf(state, node)[label] === from)
  // If a node in the volume's zone could still take the Pod, a real disk would have done no harm: the scheduler would
  // have chosen that node.
  if (nodesThere(world).some((node) => acceptsPod(world, node, pod))) return undefined
  // If kubefold chose the nodes, each may be alone in its zone. A real zone has other nodes, unless the Check takes the whole zone away.
  const isAloneInAssumedZone = initial.hasInferredNodes && nodesThere(initial.world).length === 1
  if (scope === 'zone' && isAloneInAssumedZone && check.forEachDomain !== 'zone') return undefined
  return { type: 'moved-volume', claim, scope, from }
}

/**
 * Records each workload whose volume has made such a move. It is called after each fact, and looks only at the Pods
 * that the fact has bound to a node.
 */
export function observeMovedVolumes(run: CheckRun, previous: World): void {
  const { world, initial } = run
  const { revision } = previous.server.store
  if (!initial.guessedVolumeScopes?.size || world.server.store.revision === revision) return
  for (const { resource, before, after } of objectChangesSince(world.server.store, revision) ?? []) {
    const pod = after as Pod | undefined
    if (resource !== 'pods' || !pod?.spec.nodeName || (before as Pod | undefined)?.spec.nodeName) continue
    const [move] = claimKeysOf(pod).flatMap((claim) => moveOf(run, pod, claim) ?? [])
    if (move) run.movedVolumes = new Map(run.movedVolumes).set(workloadOfPod(world, pod), move)
  }
}

/**
 * Marks the expectations about those workloads as unconfirmed. It is called at the end of a run without a violation. A
 * violation stands as it is, because a real disk would only make it worse.
 */
export function reportMovedVolumes(run: CheckRun): void {
  if (!run.movedVolumes) return
  for (const monitor of run.monitors) {
    const { expectation, isReached } = monitor
    if (!isReached || !dependsOnStartedPods(expectation)) continue
    const concerned = workloadsConcerning(run, expectation, snapshotOf(run))
    for (const [workload, move] of run.movedVolumes) if (concerned.has(workload)) monitor.unconfirmed ??= move
  }
}
