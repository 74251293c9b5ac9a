/**
 * Finds a setting for which a workload is still waiting when a deadline passes. For example, a rollout must finish within a minute, but
 * the readiness probe has `initialDelaySeconds: 120`.
 */

import { isDeleting, type KubeObject } from '../../../../api/object.ts'
import type { Deployment, Pod, StatefulSet } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import { reportsReady } from '../../../../conditions/functions/objects.ts'
import { USUAL_WAIT_SECONDS } from '../../../../diagnosis/causes/runs/delays.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { instantOf, seconds } from '../../../../std/time.ts'
import { fieldOf, nameOf, type ObjectField, podField } from '../words/causes.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import type { Past } from '../words/model.ts'
import { isOnDownNode, isOnLostNode, podsOfWorkloads } from '../words/pods.ts'
import { settingText } from '../words/sentences.ts'

/**
 * Returns the field for which this Pod is waiting, if its value is above `USUAL_WAIT_SECONDS`:
 *
 * - For a terminating Pod, the grace period, if the workload starts no replacement until the Pod is gone.
 * - For a ready Pod, `minReadySeconds`, if some ready Pods are not available yet.
 * - For any other Pod, the `initialDelaySeconds` of a readiness probe that has not run yet.
 */
function longWaitOf(world: World, pod: Pod, workload: KubeObject): ObjectField | undefined {
  const ifLong = (field: ObjectField, value = 0): ObjectField | undefined =>
    value > USUAL_WAIT_SECONDS ? field : undefined
  const { spec, status } = workload as Deployment
  if (isDeleting(pod))
    return workload.kind === 'StatefulSet' || spec.strategy?.type === 'Recreate'
      ? ifLong(podField(world, pod, 'terminationGracePeriodSeconds'), pod.spec.terminationGracePeriodSeconds)
      : undefined
  if (reportsReady(pod))
    return (status?.availableReplicas ?? 0) < (status?.readyReplicas ?? 0)
      ? ifLong(fieldOf(workload, 'spec', 'minReadySeconds'), spec.minReadySeconds)
      : undefined
  return pod.spec.containers
    .map(({ name, readinessProbe }, index) => {
      const startedAt = pod.status?.containerStatuses?.find((one) => one.name === name)?.state?.running?.startedAt
      const delay = readinessProbe?.initialDelaySeconds ?? 0
      return startedAt && world.now < (instantOf(startedAt) ?? 0) + seconds(delay)
        ? ifLong(podField(world, pod, 'containers', index, 'readinessProbe', 'initialDelaySeconds'), delay)
        : undefined
    })
    .find(Boolean)
}

/** Blames such a long wait, or the `OrderedReady` policy of a StatefulSet that creates no further Pod until an earlier one is ready. */
export function waitCause({ world, workloads }: Past): DetectedCause | undefined {
  for (const pod of podsOfWorkloads(world, workloads)) {
    const workload = topWorkloadOf(world, pod)
    const wait = isOnDownNode(world, pod) || isOnLostNode(world, pod) ? undefined : longWaitOf(world, pod, workload)
    const setting = wait && settingText(world, workload, wait.field)
    if (setting) return detected({ type: 'long-wait', workload: nameOf(workload), setting }, wait)
    const { spec, status } = workload as StatefulSet
    if (
      spec.podManagementPolicy === 'OrderedReady' &&
      !reportsReady(pod) &&
      (status?.replicas ?? 0) < (spec.replicas ?? 1)
    )
      return detected(
        { type: 'ordered-start', workload: nameOf(workload), unreadyPod: pod.metadata.name },
        fieldOf(workload, 'spec', 'podManagementPolicy'),
      )
  }
  return undefined
}
