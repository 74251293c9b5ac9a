/**
 * Assigns the objects of an Application to the phases and waves of a sync.
 *
 * Upstream: github.com/argoproj/argo-cd/gitops-engine/pkg/sync/sync_tasks.go
 */
import { isBuiltIn, nameOf } from '../../model/objects/identity.ts'
import { isCrd } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { crdDefinesKindOf } from '../steps/helm-new-kinds.ts'
import { isHook, PHASES, phasesOf, waveOf } from './annotations.ts'

export interface SyncTask {
  readonly manifest: Manifest
  readonly phase: string
  readonly wave: number
}

/** A Namespace or a CRD moves forward to the wave of the first object that needs it. */
function beforeDependents(task: SyncTask, index: number, tasks: readonly SyncTask[]): SyncTask {
  const { manifest } = task
  if (isHook(manifest) || !(isCrd(manifest) || isBuiltIn(manifest, 'Namespace'))) return task
  const needsIt = (other: Manifest): boolean =>
    isCrd(manifest) ? crdDefinesKindOf(manifest, other) : writtenMetadata(other.object).namespace === nameOf(manifest)
  const dependent = tasks.slice(0, index).find((earlier) => needsIt(earlier.manifest))
  return dependent ? { ...dependent, manifest } : task
}

/** A hook has one task for each of its phases. */
export const syncTasksOf = (manifests: readonly Manifest[]): readonly SyncTask[] =>
  PHASES.flatMap((phase) =>
    manifests
      .filter((manifest) => phasesOf(manifest).includes(phase))
      .map((manifest) => ({ manifest, phase, wave: waveOf(manifest) }))
      .sort((one, other) => one.wave - other.wave),
  ).map(beforeDependents)

export function runsAfter(task: SyncTask, other: SyncTask): boolean {
  const phases: readonly string[] = PHASES
  return task.phase === other.phase ? task.wave > other.wave : phases.indexOf(task.phase) > phases.indexOf(other.phase)
}
