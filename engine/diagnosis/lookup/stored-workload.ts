/** Reads the current state of a workload: its stored object, its replicas and its HorizontalPodAutoscaler. */

import type { Key, KubeObject } from '../../api/object.ts'
import type { PodSpecWithPath } from '../../api/pod-template.ts'
import { AUTOSCALERS, findAutoscaler } from '../../api/scale-target.ts'
import type { HorizontalPodAutoscaler, PodTemplateSpec } from '../../api/types.generated.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { getObject, listObjects } from '../../etcd/store.ts'

/** A workload as it was stored at some time. It may have been changed or deleted since. */
export interface KnownWorkload extends PodSpecWithPath {
  readonly kind: string
  readonly namespace: string
  readonly name: string
  readonly resource: string
  readonly key: Key
  readonly object: KubeObject
}

interface Strategy {
  readonly type?: string
  readonly rollingUpdate?: {
    readonly maxSurge?: number | string
    readonly maxUnavailable?: number | string
    readonly partition?: number
  }
}

/** The fields that the workload kinds have in common, and those of single kinds that explain an outage. */
export interface WorkloadObject extends KubeObject {
  readonly spec: {
    readonly replicas?: number
    readonly paused?: boolean
    readonly minReadySeconds?: number
    readonly strategy?: Strategy
    readonly updateStrategy?: Strategy
    readonly template: PodTemplateSpec
  }
  readonly status?: {
    readonly desiredNumberScheduled?: number
    readonly conditions?: readonly { readonly type: string; readonly message?: string }[]
  }
}

export const isStored = (world: World, { resource, key }: KnownWorkload): boolean =>
  getObject(storeOf(world), resource, key) !== undefined

/** The workload as it is stored now. */
export const storedWorkloadOf = (world: World, { resource, key, object }: KnownWorkload): WorkloadObject =>
  (getObject(storeOf(world), resource, key) ?? object) as WorkloadObject

export function desiredReplicas(world: World, workload: KnownWorkload): number {
  const { spec, status } = storedWorkloadOf(world, workload)
  return workload.kind === 'DaemonSet' ? (status?.desiredNumberScheduled ?? 0) : (spec.replicas ?? 1)
}

export const autoscalerOf = (world: World, workload: KnownWorkload): HorizontalPodAutoscaler | undefined =>
  findAutoscaler(listObjects(storeOf(world), AUTOSCALERS, workload.namespace), workload)
