/** The workloads among a set of objects, each with its Pod template and its number of replicas. */

import type { KubeObject } from '../../../api/object.ts'
import { podTemplatePathOf } from '../../../api/pod-template.ts'
import { scaleTargetTitle } from '../../../api/scale-target.ts'
import type { Labels } from '../../../api/selector.ts'
import type { HorizontalPodAutoscaler, PodSpec, PodTemplateSpec } from '../../../api/types.generated.ts'
import { groupBy } from '../../../std/group-by.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import type { FieldPath } from './identity.ts'
import type { Manifest } from './manifest.ts'

/** The manifest of an object of a built-in kind, with the object in a form whose fields have the types of that kind. */
export interface DecodedManifest<T = KubeObject> {
  readonly manifest: Manifest
  readonly object: T
  readonly kind: string
  readonly name: string
  /** Empty for a cluster-scoped object. */
  readonly namespace: string
}

/** A Pod, or an object that creates Pods from a template. */
export interface Workload extends DecodedManifest {
  /** The labels of its Pods. */
  readonly labels: Labels
  /** The spec of its Pods. */
  readonly spec: PodSpec
  /** Where `spec` is in the manifest. */
  readonly specPath: FieldPath
  /** How many Pods run at once; for a DaemonSet, on each node. */
  readonly replicas: number
  /** The same when its HorizontalPodAutoscaler has scaled it up as far as it may. */
  readonly maxReplicas: number
}

/** Whether the controller of the kind replaces running Pods when the Pod template changes. */
export const hasRollouts = ({ kind }: Workload): boolean => ['DaemonSet', 'Deployment', 'StatefulSet'].includes(kind)

/** Whether it is a Job or a CronJob, whose Pods run to completion. */
export const isBatchWorkload = ({ kind }: Workload): boolean => kind === 'Job' || kind === 'CronJob'

export const lookupKey = (kind: string, namespace: string, name: string): string => `${kind} ${namespace}/${name}`

const isAutoscaler = (entry: DecodedManifest): entry is DecodedManifest<HorizontalPodAutoscaler> =>
  entry.kind === 'HorizontalPodAutoscaler'

function replicasInSpec(object: KubeObject, templatePath: FieldPath): number {
  const owner = templatePath.slice(0, -1)
  const count = jsonAtPath(object, ...owner, 'replicas') ?? jsonAtPath(object, ...owner, 'parallelism')
  return typeof count === 'number' ? Math.max(count, 0) : 1
}

/** The entries that have a Pod template. The HorizontalPodAutoscalers among the entries set the range of their replicas. */
export function workloadsAmong<Entry extends DecodedManifest>(
  entries: readonly Entry[],
): readonly (Entry & Workload)[] {
  const autoscalersByTarget = groupBy(
    (entries as readonly DecodedManifest[]).filter(isAutoscaler),
    ({ namespace, object }) => scaleTargetTitle(object, namespace),
  )
  return entries.flatMap((entry) => {
    const { kind, namespace, name, object } = entry
    const path = podTemplatePathOf(kind)
    const template = path && (jsonAtPath(object, ...path) as PodTemplateSpec | undefined)
    if (!path || !template?.spec) return []
    const scaling = autoscalersByTarget.get(lookupKey(kind, namespace, name))?.[0]?.object.spec
    const replicas = Math.max(replicasInSpec(object, path), scaling?.minReplicas ?? 0)
    const maxReplicas = Math.max(replicas, scaling?.maxReplicas ?? 0)
    const labels = template.metadata?.labels ?? {}
    return [{ ...entry, labels, spec: template.spec, specPath: [...path, 'spec'], replicas, maxReplicas }]
  })
}
