/**
 * The volumes that a workload mounts, the claims behind them, and the workload that takes its place after a change. A template is
 * an entry of the `volumeClaimTemplates` of a StatefulSet.
 */

import { containersOf } from '../../../api/pod-template.ts'
import type { StatefulSet, Volume, VolumeMount } from '../../../api/types.generated.ts'
import { type FieldPath, kindOf, objectIdOf } from '../../model/objects/identity.ts'
import { isBatchWorkload, type Workload } from '../../model/objects/workload.ts'
import type { ChangeContext } from './change.ts'

export interface WorkloadMount {
  readonly mount: Pick<VolumeMount, 'name' | 'mountPath' | 'subPath' | 'subPathExpr' | 'readOnly'>
  readonly mountField: FieldPath
  /** Absent if the claims come from a template. */
  readonly volume: Volume | undefined
  /** The field that selects the storage. */
  readonly field: FieldPath
  /** The names of the claims, in the namespace of the workload. Empty for another type of volume. */
  readonly claims: readonly string[]
}

/** The most claims that are listed for one template. That is enough to tell two ranges of ordinals apart. */
const MAX_CLAIMS = 1000

export const statefulSetSpecOf = (workload: Workload): Partial<NonNullable<StatefulSet['spec']>> =>
  (workload.kind === 'StatefulSet' && (workload.object as Partial<StatefulSet>).spec) || {}

export function claimsFromTemplate(
  workload: Workload,
  template: string,
  replicas = workload.replicas,
): readonly string[] {
  const start = statefulSetSpecOf(workload).ordinals?.start ?? 0
  const length = Math.min(replicas, MAX_CLAIMS)
  return Array.from({ length }, (_, index) => `${template}-${workload.name}-${start + index}`)
}

export const templateNamesOf = (workload: Workload): readonly string[] =>
  (statefulSetSpecOf(workload).volumeClaimTemplates ?? []).map(({ metadata }) => metadata?.name ?? '')

function storageOf(workload: Workload, name: string): Pick<WorkloadMount, 'volume' | 'field' | 'claims'> {
  const template = templateNamesOf(workload).indexOf(name)
  if (template >= 0) {
    const claims = claimsFromTemplate(workload, name, Math.max(workload.replicas, 1))
    return { volume: undefined, field: ['spec', 'volumeClaimTemplates', template, 'metadata', 'name'], claims }
  }
  const index = (workload.spec.volumes ?? []).findIndex((volume) => volume.name === name)
  const volume = workload.spec.volumes?.[index] ?? { name }
  const claim = volume.persistentVolumeClaim?.claimName
  const field = [...workload.specPath, 'volumes', index, ...(claim ? ['persistentVolumeClaim', 'claimName'] : [])]
  return { volume, field, claims: claim ? [claim] : [] }
}

export const workloadMountsOf = (workload: Workload): readonly WorkloadMount[] =>
  containersOf(workload).flatMap(({ container, path }) =>
    [
      ...(container.volumeMounts ?? []).map((mount, index) => ({
        mount,
        mountField: [...path, 'volumeMounts', index],
      })),
      ...(container.volumeDevices ?? []).map(({ name, devicePath }, index) => ({
        mount: { name, mountPath: devicePath },
        mountField: [...path, 'volumeDevices', index],
      })),
    ].map(({ mount, mountField }) => ({ mount, mountField, ...storageOf(workload, mount.name) })),
  )

export const mountsClaim = (workload: Workload, namespace: string, claim: string): boolean =>
  workload.namespace === namespace && workloadMountsOf(workload).some(({ claims }) => claims.includes(claim))

/** The last part of the repository: `postgres` for `docker.io/library/postgres:17`. */
const programOf = ({ spec }: Workload): string | undefined =>
  spec.containers?.[0]?.image?.split('@')[0]?.split('/').at(-1)?.split(':')[0]

/**
 * The same workload in the new revision. If there is none, a new workload that runs the same image is taken for the old one under another
 * name, kind or namespace.
 */
export function successorOf(change: ChangeContext, workload: Workload): Workload | undefined {
  const { oldObjects, newObjects, inNewRevision, inOtherApplication } = change
  if (inNewRevision(workload.manifest) || inOtherApplication(workload.manifest))
    return newObjects.workloads.find(({ manifest }) => objectIdOf(manifest) === objectIdOf(workload.manifest))

  const candidates = newObjects.workloads.filter(
    (candidate) =>
      programOf(candidate) === programOf(workload) &&
      isBatchWorkload(candidate) === isBatchWorkload(workload) &&
      !oldObjects.find(kindOf(candidate.manifest), candidate.namespace, candidate.name),
  )
  const claims = workloadMountsOf(workload).flatMap((mount) => mount.claims)
  return (
    candidates.find((candidate) => claims.some((claim) => mountsClaim(candidate, workload.namespace, claim))) ??
    candidates.find(({ name }) => name === workload.name) ??
    candidates.find(({ namespace }) => namespace === workload.namespace) ??
    candidates[0]
  )
}
