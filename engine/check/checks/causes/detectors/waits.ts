/** Finds a setting for which a workload is still waiting when a deadline passes. */

import { isDeleting, type KubeObject } from '../../../../api/object.ts'
import type { Deployment, Pod, StatefulSet } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import { reportsReady } from '../../../../conditions/functions/objects.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { instantOf, seconds } from '../../../../std/time.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { causeFrom, fieldOf, type ObjectField, podField } from '../words/causes.ts'
import type { Past } from '../words/model.ts'
import { isOnDownNode, isOnLostNode, podsOfWorkloads } from '../words/pods.ts'
import { kindAndName, settingText } from '../words/sentences.ts'

/** A wait of up to this many seconds is ordinary. */
const USUAL_WAIT = 30
const SHORT_WAIT = 5

function longWaitOf(world: World, pod: Pod, workload: KubeObject): ObjectField | undefined {
  const ifLong = (field: ObjectField, value = 0): ObjectField | undefined => (value > USUAL_WAIT ? field : undefined)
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

export function waitCause({ world, workloads }: Past): RunCause | undefined {
  for (const pod of podsOfWorkloads(world, workloads)) {
    const workload = topWorkloadOf(world, pod)
    const title = kindAndName(workload)
    const wait = isOnDownNode(world, pod) || isOnLostNode(world, pod) ? undefined : longWaitOf(world, pod, workload)
    const setting = wait && settingText(world, workload, wait.field)
    if (setting)
      return causeFrom(
        'long-wait',
        wait,
        [
          `At the deadline, ${title} is still waiting because of ${code(setting)}.`,
          'Shorten that wait, or allow more time with `within`.',
          `期限到来时，${title}仍因${code(setting)}而在等待。`,
          '缩短这段等待，或用`within`放宽期限。',
        ],
        USUAL_WAIT,
        SHORT_WAIT,
      )
    const { spec, status } = workload as StatefulSet
    if (
      spec.podManagementPolicy === 'OrderedReady' &&
      !reportsReady(pod) &&
      (status?.replicas ?? 0) < (spec.replicas ?? 1)
    )
      return causeFrom(
        'ordered-start',
        fieldOf(workload, 'spec', 'podManagementPolicy'),
        [
          `${title} starts its Pods one at a time, and the next is waiting until ${code(pod.metadata.name)} is ready.`,
          'If their order does not matter, create the StatefulSet with `podManagementPolicy: Parallel`.',
          `${title}逐个启动Pod，下一个要等${code(pod.metadata.name)}就绪。`,
          '如果启动顺序无关紧要，请在创建StatefulSet时设置`podManagementPolicy: Parallel`。',
        ],
        'Parallel',
      )
  }
  return undefined
}
