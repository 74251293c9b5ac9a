/** The findings of an application that gets no experiments, because it has too many Pods or the time ran out. */
import { sum } from '../../std/lists.ts'
import { tooLargeRule } from '../findings/cluster/too-large.ts'
import { createFinding } from '../findings/rule.ts'
import type { Finding } from '../model/findings/finding.ts'
import { locationIn } from '../model/objects/identity.ts'
import { indexManifests } from '../model/objects/inventory.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { MAX_PODS } from '../plain-check/too-many-pods.ts'

/**
 * Unlike a first installation, the experiments also run CronJobs, and drive autoscalers to their maximum. So an
 * autoscaled workload counts with its `maxReplicas` towards `MAX_PODS`, and a Job with its `parallelism`. An
 * application above the limit is not tried, and the result is inconclusive.
 */
export function oversizeFinding(manifests: readonly Manifest[]): Finding | undefined {
  const { workloads } = indexManifests(manifests)
  const pods = sum(workloads.map(({ maxReplicas }) => maxReplicas))
  if (pods <= MAX_PODS) return undefined
  const largest = workloads.reduce((one, other) => (other.maxReplicas > one.maxReplicas ? other : one))
  const location = locationIn(largest.manifest, ['spec', 'replicas'])
  return createFinding(tooLargeRule, location, { type: 'too-many-pods-to-try', pods, limit: MAX_PODS })
}

export const outOfTimeFinding = (path: string): Finding =>
  createFinding(tooLargeRule, { place: { file: path, line: 1, column: 1 } }, { type: 'out-of-time' })
