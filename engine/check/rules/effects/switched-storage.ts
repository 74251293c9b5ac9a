/**
 * Reports workloads that keep running after a change, but no longer mount the storage that holds their data.
 *
 * A new, empty claim is an error. Another `subPath` is a warning, because the old data is still on the volume. A new workload with the
 * image of a removed one counts as the same workload under a new name.
 */

import { keyFor } from '../../../api/object.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/types.generated.ts'
import { mountedPartOf } from '../../../conditions/functions/lost-data.ts'
import { specWithStorageClass } from '../../../kinds/core/persistentvolume/storage-class.ts'
import { jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import { dataLossRule } from '../../findings/changes/data-loss.ts'
import {
  type NewStorage,
  newStorageText,
  type StorageSwitched,
  subPathText,
} from '../../findings/changes/data-loss-mounts.ts'
import { isDataLost } from '../../findings/changes/data-loss-wording.ts'
import { createFinding } from '../../findings/rule.ts'
import { baselineIdOf } from '../../model/findings/baseline-id.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { kindOf, locationIn, objectIdOf, titleOf } from '../../model/objects/identity.ts'
import type { DecodedManifest, Workload } from '../../model/objects/workload.ts'
import { type ChangeContext, effectTimeline, writeEntry } from './change.ts'
import {
  boundVolumeName,
  type ClaimOutcome,
  declaredVolume,
  outcomeOfClaim,
  outcomeOfTemplate,
  templateSpecOf,
} from './claim-outcome.ts'
import { successorOf, type WorkloadMount, workloadMountsOf } from './mounts.ts'

export interface SwitchedStorage {
  /** The keys of the old claims that this accounts for. */
  readonly claims: readonly string[]
  /** Absent if the workload still finds its data. */
  readonly finding?: Finding
}

/** One mount of a workload, before and after the change. A mount has no `volume` if its claims come from `volumeClaimTemplates`. */
interface MountChange {
  readonly from: Workload
  readonly to: Workload
  readonly oldMount: WorkloadMount
  readonly newMount: WorkloadMount
}

function newStorageOf(
  { oldObjects, newObjects, otherObjects }: ChangeContext,
  { to, newMount }: MountChange,
): NewStorage {
  const { claims, volume, mount } = newMount
  const [claimName] = claims
  if (claimName === undefined) {
    const volumeType = Object.keys(volume ?? {}).find((key) => key !== 'name') ?? 'emptyDir'
    const isTemporary = volumeType === 'emptyDir' || volumeType === 'ephemeral'
    return { volumeType, contents: isTemporary ? 'temporary' : 'unknown' }
  }
  const declared = newObjects.find<PersistentVolumeClaim>('PersistentVolumeClaim', to.namespace, claimName)
  const spec = specWithStorageClass(declared?.object) ?? (volume ? undefined : templateSpecOf(to, mount.name))
  const existed = [oldObjects, otherObjects].some((inventory) =>
    inventory.find('PersistentVolumeClaim', to.namespace, claimName),
  )
  if (!spec || existed) return { claims, contents: 'unknown' }
  if (spec.dataSource ?? spec.dataSourceRef) return { claims, contents: 'restored' }
  const bindsExistingVolume = Boolean(spec.volumeName ?? spec.selector) || spec.storageClassName === ''
  return { claims, contents: bindsExistingVolume ? 'unknown' : 'empty' }
}

/** The fields of a volume that identify its directory or disk. */
const STORAGE_IDENTITIES = [['nfs'], ['hostPath', 'path'], ['local', 'path'], ['iscsi'], ['csi', 'volumeHandle']]

/** The PersistentVolume behind a mount, if the input declares it. */
function staticVolume(
  change: ChangeContext,
  side: 'before' | 'after',
  { namespace }: Workload,
  { claims }: WorkloadMount,
): DecodedManifest<PersistentVolume> | undefined {
  const inventory = side === 'before' ? change.oldObjects : change.newObjects
  const claim = { namespace, name: claims[0] ?? '' }
  const claimSpec = inventory.find<PersistentVolumeClaim>('PersistentVolumeClaim', namespace, claim.name)?.object.spec
  const volumeName = claimSpec?.volumeName ?? boundVolumeName(change, side, claim)
  return declaredVolume([inventory, change.otherObjects], claim, volumeName)
}

/** Another claim, or an inline volume, can lead to the same directory or disk. */
function isSameStorage(change: ChangeContext, { from, to, oldMount, newMount }: MountChange): boolean {
  const oldSource = staticVolume(change, 'before', from, oldMount)?.object.spec
  const newSource = staticVolume(change, 'after', to, newMount)?.object.spec ?? newMount.volume
  return STORAGE_IDENTITIES.some((path) => {
    const identity = jsonAtPath(oldSource, ...path)
    return identity !== undefined && jsonEquals(identity, jsonAtPath(newSource, ...path))
  })
}

/** For the last entry of the timeline. */
const STATE_OF_MOUNT_PATH: Readonly<Record<NewStorage['contents'], string>> = {
  empty: 'is empty',
  temporary: 'is empty',
  restored: 'has only what the data source of the new claim provides',
  unknown: 'has the old data only if you have copied it',
}

function switchFinding(change: ChangeContext, mountChange: MountChange, { fate, deletion }: ClaimOutcome): Finding {
  const { from, to, oldMount, newMount } = mountChange
  const newStorage = newStorageOf(change, mountChange)
  const isRenamed = objectIdOf(from.manifest) !== objectIdOf(to.manifest)
  const written = writeEntry(
    change,
    to.manifest,
    `${titleOf(to.manifest)} is applied with ${newStorageText(newStorage)}`,
  )
  const outcome = `${newMount.mount.mountPath} in the new Pods ${STATE_OF_MOUNT_PATH[newStorage.contents]}`
  // The claims of a template are named after their StatefulSet.
  const field = isRenamed && !newMount.volume ? ['metadata', 'name'] : newMount.field
  const cause: StorageSwitched = {
    type: 'storage-switched',
    tool: change.toolForFixes,
    oldClaims: oldMount.claims,
    fate,
    newStorage,
    replaces: isRenamed ? titleOf(from.manifest) : undefined,
    oldNamespace: from.namespace === to.namespace ? undefined : from.namespace,
    namespace: to.namespace,
    oldTemplate: oldMount.volume ? undefined : { statefulSet: from.name, name: oldMount.mount.name },
    timeline: effectTimeline(change, deletion ? [written, deletion] : [written], outcome),
  }
  const location = locationIn(to.manifest, field)
  const finding = createFinding(dataLossRule, location, cause)
  if (cause.oldNamespace === undefined) return finding
  // Released baselines know the message without the namespaces of the claims.
  const baselineId = baselineIdOf(createFinding(dataLossRule, location, { ...cause, oldNamespace: undefined }))
  return { ...finding, formerIdentity: { rule: finding.rule, object: titleOf(to.manifest), baselineId } }
}

const subPathOf = ({ mount }: WorkloadMount): string => mountedPartOf(mount)

/** `sameClaimMounts` are the mounts of the new workload that use the claim of `oldMount`. */
function subPathFinding(
  change: ChangeContext,
  to: Workload,
  oldMount: WorkloadMount,
  sameClaimMounts: readonly WorkloadMount[],
): Finding | undefined {
  const oldSubPath = subPathOf(oldMount)
  const newMount = sameClaimMounts.find(({ mount }) => mount.mountPath === oldMount.mount.mountPath)
  if (!newMount || sameClaimMounts.map(subPathOf).includes(oldSubPath)) return undefined
  const newSubPath = subPathOf(newMount)
  const written = writeEntry(change, to.manifest, `${titleOf(to.manifest)} is applied with ${subPathText(newSubPath)}`)
  const outcome = `${newMount.mount.mountPath} in the new Pods is another directory of the volume`
  return createFinding(dataLossRule, locationIn(to.manifest, [...newMount.mountField, 'subPath']), {
    type: 'subpath-changed',
    claims: oldMount.claims,
    oldSubPath,
    newSubPath,
    timeline: effectTimeline(change, [written], outcome),
  })
}

function checkMountChange(
  change: ChangeContext,
  from: Workload,
  to: Workload,
  oldMount: WorkloadMount,
): readonly SwitchedStorage[] {
  const mounts = workloadMountsOf(to)
  const sameClaimMounts = mounts.filter(
    ({ claims }) => to.namespace === from.namespace && claims.some((claim) => oldMount.claims.includes(claim)),
  )
  if (sameClaimMounts.length > 0) {
    const finding = subPathFinding(change, to, oldMount, sameClaimMounts)
    return finding ? [{ claims: [], finding }] : []
  }
  const newMount =
    mounts.find(({ mount }) => mount.mountPath === oldMount.mount.mountPath) ??
    mounts.find(({ mount }) => mount.name === oldMount.mount.name)
  if (!newMount) return []
  const mountChange = { from, to, oldMount, newMount }
  const claimOutcome = oldMount.volume
    ? outcomeOfClaim(change, from.namespace, oldMount.claims[0]!)
    : outcomeOfTemplate(change, from, oldMount.mount.name)
  const claims = oldMount.claims.map((name) => keyFor(from.namespace, name))
  const isIntact = !isDataLost(claimOutcome.fate) && isSameStorage(change, mountChange)
  return [isIntact ? { claims } : { claims, finding: switchFinding(change, mountChange, claimOutcome) }]
}

export const switchedStorage = (change: ChangeContext): readonly SwitchedStorage[] =>
  change.oldObjects.workloads.flatMap((from) => {
    const persistent = workloadMountsOf(from).filter(({ claims, mount }) => claims.length > 0 && !mount.readOnly)
    const to = persistent.length > 0 && kindOf(from.manifest) !== 'Job' ? successorOf(change, from) : undefined
    if (!to) return []
    // Only the first mount of each volume is checked.
    const byVolume = new Map(persistent.toReversed().map((oldMount) => [oldMount.mount.name, oldMount]))
    return [...byVolume.values()].reverse().flatMap((oldMount) => checkMountChange(change, from, to, oldMount))
  })
