/**
 * Finds the workloads that a simulated upgrade has scaled down to the default of one replica, because the change removes `spec.replicas`.
 */
import { jsonAtPath } from '../../../std/json-value.ts'
import type { SimulatedUpgrade } from '../../deploy/upgrade/attempt.ts'
import { replicasRemovedRule } from '../../findings/changes/replicas-removed.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { locationIn, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

const setsReplicas = ({ object }: Manifest): boolean => typeof jsonAtPath(object, 'spec', 'replicas') === 'number'

export const removedReplicasFindings = ({ from, to, manifests, monitor }: SimulatedUpgrade): readonly Finding[] =>
  monitor.tracks.flatMap(({ workload, points }) => {
    // `points` has the numbers of replicas of the workload over the time of the upgrade.
    const initial = points[0]?.desired ?? 0
    if (initial <= 1 || !points.some(({ desired }) => desired === 1)) return []
    const isWorkload = (manifest: Manifest): boolean => titleOf(manifest) === workload.title
    const old = from.application.manifests.find(isWorkload)
    const next = manifests.find(isWorkload)
    if (!old || !next || !setsReplicas(old) || setsReplicas(next)) return []
    return createFinding(replicasRemovedRule, locationIn(next, ['spec']), {
      type: 'reset-to-default',
      from: initial,
      isAppliedByKubectl: to.delivery.tool === 'kubectl',
    })
  })
