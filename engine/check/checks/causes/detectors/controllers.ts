/** Finds why the cluster keeps changing, and why an autoscaler chooses a number of replicas that a condition forbids. */

import { controllerOf, type KubeObject } from '../../../../api/object.ts'
import { AUTOSCALERS, findAutoscaler } from '../../../../api/scale-target.ts'
import type { Deployment, Pod } from '../../../../api/types.generated.ts'
import { storeOf } from '../../../../cluster/world.ts'
import { topWorkloadOf, workloadReference } from '../../../../diagnosis/model/pod-owner.ts'
import type { ObjectReference } from '../../../../diagnosis/model/subject.ts'
import { ruleOfContainer } from '../../../../diagnosis/outages/containers.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import { unique } from '../../../../std/lists.ts'
import { fieldOf, nameOf, podField } from '../words/causes.ts'
import { type DetectedCause, detected, likely } from '../words/detected-cause.ts'
import type { Breach, Past } from '../words/model.ts'
import { knownCause } from './outages.ts'

function evictionLoopCause({ writes }: Past): DetectedCause | undefined {
  const [earlier, last] = writes.filter(({ detail }) => detail.type === 'pod-terminated').slice(-2)
  if (last?.detail.type !== 'pod-terminated' || earlier!.actor !== last.actor) return undefined
  const workload = topWorkloadOf(last.before, last.object)
  const node = (workload as Deployment).spec.template?.spec?.nodeName
  if (node)
    return detected(
      { type: 'bound-to-evicting-node', workload: nameOf(workload), node },
      podField(last.before, last.object as Pod, 'nodeName'),
    )
  if (last.detail.reason !== 'EvictionByEvictionAPI' || last.actor === 'kubectl') return undefined
  return detected({ type: 'eviction-loop', workload: nameOf(workload), evictor: last.actor }, fieldOf(workload))
}

function startUpLoadCause({ images }: Past, workload: Deployment): DetectedCause | undefined {
  const container = workload.spec.template?.spec?.containers[0]
  if (!container || container.readinessProbe || !ruleOfContainer(images, container)?.milliCpu?.startup) return undefined
  const port = container.ports?.[0]?.containerPort
  return detected(
    { type: 'autoscaler-counts-start-up', workload: nameOf(workload), port },
    fieldOf(workload, 'spec', 'template', 'spec', 'containers', 0, 'readinessProbe'),
  )
}

/** @param allowed The number of replicas at which the autoscaler should have stopped, if it is known. */
export function autoscalerRangeCause(
  autoscaler: KubeObject,
  limit: 'minReplicas' | 'maxReplicas',
  allowed: unknown,
): DetectedCause {
  return detected(
    {
      type: 'autoscaler-range',
      autoscaler: nameOf(autoscaler),
      limit,
      value: jsonAtPath(autoscaler, 'spec', limit),
      allowed,
    },
    fieldOf(autoscaler, 'spec', limit),
  )
}

const scalesWorkload = ({ detail, object }: Past['writes'][number]): boolean =>
  detail.type === 'scaled' && !controllerOf(object)

const autoscalerScaling = ({ world }: Past, workload: ObjectReference): KubeObject | undefined =>
  findAutoscaler(listObjects(storeOf(world), AUTOSCALERS), workload)

/** The manifest is not to blame for the `replicas` that an autoscaler has written. */
export function autoscaledCause(past: Past, { cause }: Breach): DetectedCause | undefined {
  const autoscaler = cause?.object && autoscalerScaling(past, cause.object)
  const write = past.writes.findLast(scalesWorkload)
  // Without a write, it has scaled the workload before the run began.
  const isAutoscaled = write
    ? write.actor === 'horizontal-pod-autoscaler'
    : jsonAtPath(autoscaler, 'status', 'lastScaleTime')
  if (!autoscaler || !isAutoscaled || cause?.field?.at(-1) !== 'replicas') return undefined
  const hasScaledDown = write?.detail.type === 'scaled' && write.detail.to < write.detail.from
  if (cause.enoughReplicas || hasScaledDown)
    return autoscalerRangeCause(autoscaler, 'minReplicas', cause.enoughReplicas)
  const edit = cause.edits?.[0]?.[0]
  return (
    likely(startUpLoadCause(past, (write?.object ?? past.workloads[0]) as Deployment)) ??
    autoscalerRangeCause(autoscaler, 'maxReplicas', edit?.type === 'set' && edit.value)
  )
}

/** The condition is about the replicas, which a command has lowered from enough, or although an autoscaler manages them. */
export function loweredReplicasCause(past: Past, { cause }: Breach): DetectedCause | undefined {
  const write = past.writes.findLast(scalesWorkload)
  if (write?.detail.type !== 'scaled' || write.actor !== 'kubectl') return undefined
  const { from, to } = write.detail
  if (to > from || cause?.field?.at(-1) !== 'replicas') return undefined
  const isAutoscaled = autoscalerScaling(past, workloadReference(write.object)) !== undefined
  const hadEnough = cause.object?.name === write.object.metadata.name && from >= (cause.enoughReplicas ?? Infinity)
  if (!isAutoscaled && !hadEnough) return undefined
  return knownCause(
    past.world,
    { type: 'scaled-down', from, to, isAutoscaled },
    fieldOf(write.object, 'spec', 'replicas'),
  )
}

function flappingCause(past: Past): DetectedCause | undefined {
  const scalings = past.writes.filter(scalesWorkload)
  const actors = unique(scalings.map(({ actor }) => actor))
  if (scalings.length < 2) return undefined
  const workload = scalings[0]!.object as Deployment
  if (actors.length > 1)
    return detected(
      { type: 'competing-scalers', workload: nameOf(workload), scalers: actors },
      fieldOf(workload, 'spec', 'replicas'),
    )
  if (actors[0] !== 'horizontal-pod-autoscaler') return undefined
  const autoscaler = autoscalerScaling(past, workloadReference(workload))
  return (
    startUpLoadCause(past, workload) ??
    detected(
      { type: 'autoscaler-flaps', workload: nameOf(workload) },
      autoscaler && fieldOf(autoscaler, 'spec', 'behavior', 'scaleDown', 'stabilizationWindowSeconds'),
    )
  )
}

export const endlessChangeCause = (past: Past): DetectedCause | undefined =>
  flappingCause(past) ?? evictionLoopCause(past)
