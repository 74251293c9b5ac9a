/** The limit on the size of a simulated application. Checks share it, and import it without the rest of a plain check. */

import { tooLargeRule } from '../findings/cluster/too-large.ts'
import { createFinding } from '../findings/rule.ts'
import type { Finding } from '../model/findings/finding.ts'
import { kindOf, locationIn } from '../model/objects/identity.ts'
import { indexManifests } from '../model/objects/inventory.ts'
import type { Manifest } from '../model/objects/manifest.ts'

/** The most Pods that one application is simulated with. */
export const MAX_PODS = 10_000

/**
 * If the workloads ask for more than `MAX_PODS` Pods in all, returns a finding that points at the largest. CronJobs do
 * not count.
 */
export function tooManyPodsFinding(manifests: readonly Manifest[]): Finding | undefined {
  const workloads = indexManifests(manifests).workloads.filter(({ manifest }) => kindOf(manifest) !== 'CronJob')
  const pods = workloads.reduce((sum, { replicas }) => sum + replicas, 0)
  if (pods <= MAX_PODS) return undefined
  const largest = workloads.reduce((one, other) => (other.replicas > one.replicas ? other : one))
  const location = locationIn(largest.manifest, ['spec', 'replicas'])
  return createFinding(tooLargeRule, location, { type: 'too-many-pods', pods, limit: MAX_PODS })
}
