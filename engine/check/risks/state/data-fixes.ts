/** The changes that put the directory of a store on a PersistentVolumeClaim. */

import type { VolumeMount } from '../../../api/types.generated.ts'
import type { Storage } from '../../../conditions/functions/lost-data.ts'
import { knownImageOf } from '../../../images/products/recognize.ts'
import { isMap, type JsonObject, jsonListAt, jsonMapAt } from '../../../std/json-value.ts'
import { addObject, type ObjectChange, setField } from '../../model/applications/remedy.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { DataStore } from '../../model/risks/application-model.ts'
import type { CandidateFix } from '../experiment/experiment.ts'
import { claimTemplateNamesOf, claimVolumeNamesOf } from '../experiment/lost-safeguards.ts'

const CLAIM_SPEC = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '10Gi' } } }

export const containerPathOf = ({ spec, specPath }: Workload, { container }: DataStore): FieldPath => [
  ...specPath,
  'containers',
  spec.containers.findIndex(({ name }) => name === container),
]

const containerOf = ({ spec }: Workload, { container }: DataStore) =>
  spec.containers.find(({ name }) => name === container)!

/** A new disk contains lost+found, in which some databases do not start. */
function mountOf(workload: Workload, store: DataStore, name: string): JsonObject {
  const needsSubPath = knownImageOf(containerOf(workload, store).image ?? '')?.data?.refusesLostAndFound
  return { name, mountPath: store.directory, ...(needsSubPath && { subPath: 'data' }) }
}

/** The only one of these volumes that no container uses. */
function unmountedClaimOf(workload: Workload, volumeNames: readonly string[]): string | undefined {
  const { containers, initContainers = [] } = workload.spec
  const used = [...containers, ...initContainers].flatMap((one) => [
    ...(one.volumeMounts ?? []),
    ...(one.volumeDevices ?? []),
  ])
  const unused = volumeNames.filter((name) => !used.some((one) => one.name === name))
  return unused.length === 1 ? unused[0] : undefined
}

type ClaimMount = Pick<VolumeMount, 'name' | 'mountPath'>

/** The mount of the only one of these volumes that the container can write to. */
export function claimMountOf(
  workload: Workload,
  store: DataStore,
  volumeNames: readonly string[] = claimVolumeNamesOf(workload),
): ClaimMount | undefined {
  const mounts = containerOf(workload, store).volumeMounts?.filter(
    (one) => !one.readOnly && volumeNames.includes(one.name),
  )
  return mounts?.length === 1 ? mounts[0] : undefined
}

function withMount(workload: Workload, store: DataStore, mount: JsonObject, replacedPath?: string): ObjectChange {
  const path = [...containerPathOf(workload, store), 'volumeMounts']
  const mounts = jsonListAt(workload.manifest.object, ...path).filter(isMap)
  const index = mounts.findIndex(({ mountPath }) => mountPath === replacedPath)
  return index < 0
    ? setField(workload.manifest, path, [...mounts, mount])
    : setField(workload.manifest, [...path, index], mount)
}

/** Two Pods must not write to the same files, and the new one could not attach the disk on another node. */
const withRecreate = ({ manifest }: Workload): ObjectChange =>
  setField(manifest, ['spec', 'strategy'], { type: 'Recreate' })

/** Replaces the volume of that name, if there is one. */
function claimChanges(workload: Workload, volumeName: string): readonly ObjectChange[] {
  const { manifest, specPath, kind, name } = workload
  const path = [...specPath, 'volumes']
  const volumes = jsonListAt(manifest.object, ...path).filter(isMap)
  const others = volumes.filter((volume) => volume.name !== volumeName)
  if (kind === 'StatefulSet') {
    const templates = jsonListAt(manifest.object, 'spec', 'volumeClaimTemplates')
    const template = { metadata: { name: volumeName }, spec: CLAIM_SPEC }
    return [
      setField(manifest, ['spec', 'volumeClaimTemplates'], [...templates, template]),
      ...(others.length < volumes.length ? [setField(manifest, path, others.length > 0 ? others : undefined)] : []),
    ]
  }
  const { namespace } = jsonMapAt(manifest.object, 'metadata')
  const claimName = `${name}-data`
  const metadata = { name: claimName, ...(namespace ? { namespace } : {}) }
  return [
    addObject({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: CLAIM_SPEC }, manifest),
    setField(manifest, path, [...others, { name: volumeName, persistentVolumeClaim: { claimName } }]),
    withRecreate(workload),
  ]
}

/** Only a claim template gives each replica a claim of its own. It replaces a volume of the same name. */
const unsharedVolumeNamesOf = (workload: Workload): readonly string[] =>
  workload.replicas > 1 ? claimTemplateNamesOf(workload) : claimVolumeNamesOf(workload)

/** The mount of a claim that could hold the store if it were at the store's directory. */
export const movableMountOf = (workload: Workload, store: DataStore): ClaimMount | undefined =>
  claimMountOf(workload, store, unsharedVolumeNamesOf(workload))

/** The volume that only lacks a mount, if there is no mount to move. */
export const mountableClaimOf = (workload: Workload, store: DataStore): string | undefined =>
  movableMountOf(workload, store) ? undefined : unmountedClaimOf(workload, unsharedVolumeNamesOf(workload))

const BACK_UP = 'The change restarts the Pods with an empty directory, so back up their data first.'

export function persistenceFixes(workload: Workload, store: DataStore, storage: Storage): readonly CandidateFix[] {
  const { directory } = store
  const misplaced = storage.medium === 'container' ? movableMountOf(workload, store) : undefined
  if (misplaced) {
    const changes = [withMount(workload, store, mountOf(workload, store, misplaced.name), misplaced.mountPath)]
    return [
      { summary: `mount volume "${misplaced.name}" at ${directory}`, changes, caveat: BACK_UP, needsDecision: true },
    ]
  }
  if (workload.kind !== 'StatefulSet' && workload.replicas > 1) return []
  const unmounted = storage.medium === 'container' ? mountableClaimOf(workload, store) : undefined
  if (unmounted) {
    const strategy = workload.kind === 'Deployment' ? [withRecreate(workload)] : []
    const changes = [withMount(workload, store, mountOf(workload, store, unmounted)), ...strategy]
    return [{ summary: `mount volume "${unmounted}" at ${directory}`, changes, caveat: BACK_UP, needsDecision: true }]
  }
  const former = storage.medium === 'container' ? undefined : storage.mount
  const mount = mountOf(workload, store, former?.name ?? 'persistent-data')
  const keepsMount = former && (former.mountPath !== directory || former.subPath || !mount.subPath)
  const mountChanges = keepsMount ? [] : [withMount(workload, store, mount, former?.mountPath)]
  const recreation = workload.kind === 'StatefulSet' ? ' The StatefulSet has to be deleted and created again.' : ''
  return [
    {
      summary: `put ${directory} on a PersistentVolumeClaim`,
      changes: [...claimChanges(workload, String(mount.name)), ...mountChanges],
      caveat: `Check the directory, and choose a size and a StorageClass. ${BACK_UP}${recreation}`,
      needsDecision: true,
    },
  ]
}
