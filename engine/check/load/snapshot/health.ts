/** Reports what is failing in a real cluster now, among the objects that the manifests define. */
import { failingInClusterRule } from '../../findings/cluster/failing-in-cluster.ts'
import { createFinding } from '../../findings/rule.ts'
import type { ObjectName } from '../../model/applications/cluster-listing.ts'
import type { ClusterSnapshot } from '../../model/applications/cluster-snapshot.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { builtInKindOf, locationIn } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Report } from '../../model/results/report.ts'
import { liveObjectsOf, nameKey, objectNameOf } from './live-objects.ts'

/** The kinds that can fail. A cause that several objects share is reported for the first, so workloads come first. */
const KINDS_WITH_HEALTH = [
  ...['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'CronJob', 'Job', 'Pod'],
  ...['PersistentVolumeClaim', 'Service', 'Ingress', 'HorizontalPodAutoscaler', 'PodDisruptionBudget'],
]

/** Those of the `defined` objects that the cluster has, and that can fail. */
export function objectsWithHealth(snapshot: ClusterSnapshot, defined: readonly ObjectName[]): readonly ObjectName[] {
  const keys = new Set(defined.map(nameKey))
  const live = liveObjectsOf(snapshot).filter(builtInKindOf).map(objectNameOf)
  return KINDS_WITH_HEALTH.flatMap((kind) => live.filter((one) => one.kind === kind && keys.has(nameKey(one))))
}

export const liveFailureFindings = ({ health }: ClusterSnapshot, manifests: readonly Manifest[]): readonly Finding[] =>
  (health?.failures ?? []).flatMap(({ object, ...failure }) => {
    const manifest = manifests.find((one) => nameKey(objectNameOf(one)) === nameKey(object))
    return manifest
      ? createFinding(failingInClusterRule, locationIn(manifest), { type: 'live-failure', ...failure })
      : []
  })

/**
 * Sums up the health of the live objects for the report. The result is `ignored` if the snapshot has no record of their
 * health, as one from a file does not. It is undefined if such a snapshot has none of the objects yet.
 */
export function liveHealthOf(snapshot: ClusterSnapshot, manifests: readonly Manifest[]): Report['liveHealth'] {
  const { health } = snapshot
  if (health) return { problems: health.failures.length, unread: health.unread }
  return objectsWithHealth(snapshot, manifests.map(objectNameOf)).length > 0 ? 'ignored' : undefined
}
