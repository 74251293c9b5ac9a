/**
 * Decides whether applying a fix to a running workload would itself cause an outage.
 *
 * kubefold tests a fix by installing the edited manifests in a new cluster. That never shows the rollout from the old manifests to the
 * new ones, which the user's cluster has to go through. For example, adding a readiness probe to a StatefulSet with one replica restarts
 * its only Pod.
 */
import { type Deployment, minAvailable } from '../../../controllers/deployment/deployment.ts'
import { jsonAtPath, jsonEquals, jsonMapAt } from '../../../std/json-value.ts'
import { minReplicasOf } from './related-objects.ts'
import { type Target, titleOfTarget } from './remedy.ts'
import { isRecreated } from './single-instance.ts'

const DEFAULT_ROLLING_UPDATE = { maxSurge: '25%', maxUnavailable: '25%' }

const specField = ({ workload }: Target, ...path: readonly string[]) =>
  jsonAtPath(workload.manifest.object, 'spec', ...path)

/** Whether a rollout stops the last old Pod before a new one is ready. */
function stopsAllPods(target: Target): boolean {
  const { kind, object } = target.workload
  const replicas = minReplicasOf(target)
  if (kind === 'StatefulSet') return replicas === 1 && specField(target, 'updateStrategy', 'type') !== 'OnDelete'
  if (kind !== 'Deployment' || replicas === 0) return false
  const rollingUpdate = { ...DEFAULT_ROLLING_UPDATE, ...jsonMapAt(object, 'spec', 'strategy', 'rollingUpdate') }
  return isRecreated(target) || minAvailable({ spec: { replicas, strategy: { rollingUpdate } } } as Deployment) === 0
}

/**
 * Says what the harm is, such as "Deployment shop/web would go from 6 replicas to 1". Undefined if the workload keeps serving.
 *
 * Removing `replicas: 6` makes the next apply scale down to one Pod, so `--fix` removes that field only if its value is 1. A change of
 * the Pod template stops all Pods of a StatefulSet with one replica, and of a Deployment whose strategy keeps none available.
 */
export function deploymentHarmOf({
  before,
  after,
}: {
  readonly before: Target
  readonly after: Target
}): string | undefined {
  const title = titleOfTarget(before)
  // An apply resets a removed field to its default, even if an autoscaler has a higher minimum.
  const from = specField(before, 'replicas') ?? 1
  if (from !== 1 && (specField(after, 'replicas') ?? 1) === 1) return `${title} would go from ${from} replicas to 1`
  const isRolledOut = !jsonEquals(specField(before, 'template'), specField(after, 'template'))
  return isRolledOut && stopsAllPods(after) ? `${title} would be down until its Pods are replaced` : undefined
}
