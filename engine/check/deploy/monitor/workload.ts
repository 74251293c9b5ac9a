/** Finds the workloads that scenarios test, and reads their current state from the simulated cluster. */

import { isDeleting, type Key, keyOf } from '../../../api/object.ts'
import { AUTOSCALERS } from '../../../api/scale-target.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { workloadTitleFor } from '../../../cluster/pod-workloads.ts'
import { isPodReady } from '../../../kinds/core/pod/pod-state.ts'
import type { AppliedManifest } from '../../model/objects/applied-manifest.ts'
import { isDeletedAfterInstall } from '../../model/objects/hooks.ts'
import { type DecodedManifest, type Workload, workloadsAmong } from '../../model/objects/workload.ts'

/** A workload that keeps Pods running, as the API server stored it: its Pod spec has the defaults. */
export interface DeployedWorkload extends Workload {
  /** `Deployment default/web` */
  readonly title: string
  readonly resource: string
  readonly key: Key
  readonly applied: AppliedManifest
}

/** The workload kinds of the group apps, and their predecessor in the core group, keep Pods running. */
function keepsPodsRunning({ served, manifest }: AppliedManifest): boolean {
  const isLongRunning = served.group === 'apps' || resourceNameOf(served) === 'replicationcontrollers'
  return isLongRunning && !isDeletedAfterInstall(manifest.object)
}

const isAppliedAutoscaler = ({ served }: AppliedManifest): boolean => resourceNameOf(served) === AUTOSCALERS

function withClusterIdentity(applied: AppliedManifest): DecodedManifest & Omit<DeployedWorkload, keyof Workload> {
  const { manifest, object, served } = applied
  const { namespace = 'default', name } = object.metadata
  return {
    manifest,
    object,
    kind: served.kind,
    namespace,
    name,
    title: workloadTitleFor(served.kind, namespace, name),
    resource: resourceNameOf(served),
    key: keyOf(object),
    applied,
  }
}

/** Of several manifests of one workload, the last counts. */
export function deployedWorkloadsOf(applied: readonly AppliedManifest[]): readonly DeployedWorkload[] {
  const entries = applied
    .filter((entry) => keepsPodsRunning(entry) || isAppliedAutoscaler(entry))
    .map(withClusterIdentity)
  return [...new Map(workloadsAmong(entries).map((workload) => [workload.title, workload])).values()]
}

/** The `spec.replicas` that the manifest itself sets. */
export function declaredReplicas({ manifest }: DeployedWorkload): number | undefined {
  const replicas = (manifest.object.spec as { readonly replicas?: unknown } | undefined)?.replicas
  return typeof replicas === 'number' ? replicas : undefined
}

/** Ready and not terminating. */
export const isReadyReplica = (pod: Pod): boolean => isPodReady(pod) && !isDeleting(pod)

export const nodeOf = (pod: Pod): string => pod.spec.nodeName ?? ''
