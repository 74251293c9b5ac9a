/**
 * Checks workloads of which only a kustomize patch is known, because their remote base was not fetched. A patch that names both a claim
 * and a zone is enough to see that a change separates them.
 */
import { unique } from '../../std/lists.ts'
import { volumeUnreachableRule } from '../findings/changes/volume-unreachable.ts'
import { createFinding } from '../findings/rule.ts'
import { referenceFinder } from '../load/files/kustomize-references.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { fileText } from '../load/files/text.ts'
import { isFile } from '../model/files/file-tree.ts'
import type { Finding } from '../model/findings/finding.ts'
import { indexManifests, type ManifestIndex } from '../model/objects/inventory.ts'
import type { Workload } from '../model/objects/workload.ts'
import { movesFromVolumes } from '../rules/effects/unreachable-volumes.ts'
import { kustomizationsIn } from './select/source-files.ts'
import type { ApplicationVersion } from './select/unchanged.ts'

const PATCH_FIELDS = ['patches', 'patchesStrategicMerge']

/** The patch files of the kustomizations that lack a remote part. */
function patchFilesOf({ application, files }: ApplicationVersion): readonly string[] {
  const referencesOf = referenceFinder(files)
  const patches = kustomizationsIn(files, application.path)
    .flatMap(referencesOf)
    .filter(({ field, state }) => state === 'present' && PATCH_FIELDS.includes(field))
    .filter(({ folder }) => referencesOf(folder).some(({ state }) => state === 'remote'))
  return unique(patches.map(({ path }) => path))
}

const patchesIn = ({ files }: ApplicationVersion, path: string): readonly Workload[] =>
  isFile(files, path) ? indexManifests(readManifests(fileText(files, path), path).manifests).workloads : []

const namesClaim = ({ spec }: Workload, claim: string): boolean =>
  (spec.volumes ?? []).some(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName === claim)

function patchFindings(
  old: Workload,
  next: Workload,
  built: ManifestIndex,
  others: readonly ManifestIndex[],
): readonly Finding[] {
  const claim = built.all('PersistentVolumeClaim').find(({ name }) => namesClaim(old, name))
  // If a workload with the claim was built, it is checked as a whole.
  if (!claim || built.workloads.some((workload) => namesClaim(workload, claim.name))) return []
  // A patch rarely names the namespace, which the kustomization sets.
  const { namespace } = claim
  const moves = movesFromVolumes({ ...old, namespace }, { ...next, namespace }, [built, ...others])
  const move = moves.find(({ cause }) => cause.excludesAll)
  if (!move) return []
  const location = { ...move.location, object: `${next.kind} ${namespace}/${next.name}` }
  return [createFinding(volumeUnreachableRule, location, { ...move.cause, isFromPatch: true })]
}

export function patchedWorkloadFindings(before: ApplicationVersion, after: ApplicationVersion): readonly Finding[] {
  const { findings, manifests } = after.application
  if (manifests.length === 0 || !findings.some(({ cause }) => cause.type === 'remote-part-not-fetched')) return []
  const built = indexManifests(before.application.manifests)
  const { peers, environment } = before.options
  const others = [
    indexManifests(environment.existing),
    ...(peers ? [indexManifests(peers.inventory.allManifests())] : []),
  ]
  const oldFiles = new Set(patchFilesOf(before))
  return patchFilesOf(after)
    .filter((path) => oldFiles.has(path))
    .flatMap((path) => {
      const oldPatches = patchesIn(before, path)
      return patchesIn(after, path).flatMap((next) => {
        const old = oldPatches.find(({ kind, name }) => kind === next.kind && name === next.name)
        return old ? patchFindings(old, next, built, others) : []
      })
    })
}
