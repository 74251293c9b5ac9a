/**
 * One simulated CSI driver, the stand-in driver, replaces the provisioners of the input (see storage.ts). This moves the registration of
 * each replaced driver in a CSINode to the stand-in driver, with its volume limit and its PersistentVolumes, so that the scheduler still
 * applies the limit.
 *
 * A node with several drivers gets the sum of their limits, so it may accept more volumes of one driver than the real
 * node would.
 */
import type { CSINode, CSINodeDriver, PersistentVolume } from '../../../api/types.generated.ts'
import { DISK_DRIVER } from '../../../controllers/csi/disks.ts'
import { type JsonObject, type JsonValue, withJsonAtPath } from '../../../std/json-value.ts'
import { sum, unique } from '../../../std/lists.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { type FieldPath, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { claimsOf } from '../../model/objects/references.ts'
import type { DecodedManifest } from '../../model/objects/workload.ts'
import { addAssumption, overrideStoredObject } from './planning.ts'
import { findStorageClass } from './storage-classes.ts'

const SHARED_LIMIT =
  'One stand-in CSI driver replaces several drivers, so a node is limited to the sum of their volume limits, and not at all if one has none.'

const isServedByStandIn = (driver: string, replaced: readonly string[]): boolean =>
  driver === DISK_DRIVER || replaced.includes(driver)

/** The drivers whose volumes the stand-in driver attaches. */
function driversInUse({ knownObjects }: ClusterSetup, replaced: readonly string[]): readonly string[] {
  const drivers = claimsOf(knownObjects).map(({ className, spec }) => {
    const volume = knownObjects.all<PersistentVolume>('PersistentVolume').find(({ name }) => name === spec.volumeName)
    if (volume) return volume.object.spec?.csi?.driver ?? ''
    return findStorageClass(className, knownObjects)?.provisioner ?? DISK_DRIVER
  })
  return unique(drivers).filter((driver) => isServedByStandIn(driver, replaced))
}

/** The sum of the limits of the drivers in use. Undefined if one of them has none. */
function combinedVolumeLimit(drivers: readonly CSINodeDriver[], inUse: readonly string[]): number | undefined {
  const counts = inUse.flatMap((used) => drivers.find(({ name }) => name === used)?.allocatable?.count ?? [])
  return counts.length > 0 && counts.length === inUse.length ? sum(counts) : undefined
}

function overrideField(setup: ClusterSetup, manifest: Manifest, path: FieldPath, value: JsonValue): void {
  overrideStoredObject(setup, manifest, (written) => withJsonAtPath(written, path, value) as JsonObject)
}

/** Replaces the drivers of one CSINode, and returns the names of those that it has moved. */
function moveRegistrations(
  setup: ClusterSetup,
  { manifest, object }: DecodedManifest<CSINode>,
  replaced: readonly string[],
  inUse: readonly string[],
): readonly string[] {
  const drivers = object.spec?.drivers ?? []
  const moved = drivers.filter(({ name }) => isServedByStandIn(name, replaced))
  if (moved.every(({ name }) => name === DISK_DRIVER)) return []
  const count = combinedVolumeLimit(moved, inUse)
  const standIn = {
    name: DISK_DRIVER,
    nodeID: moved[0]!.nodeID,
    ...(count !== undefined && { allocatable: { count } }),
  }
  const others = drivers.filter((driver) => !moved.includes(driver))
  overrideField(setup, manifest, ['spec', 'drivers'], [...others, standIn] as unknown as JsonValue)
  // With one driver in use, or without limits, the stand-in driver behaves as the real ones do.
  if (inUse.length > 1 && moved.some(({ allocatable }) => allocatable))
    addAssumption(setup, manifest, ['spec', 'drivers'], {
      topic: 'add-ons',
      subject: titleOf(manifest),
      message: SHARED_LIMIT,
    })
  return moved.map(({ name }) => name)
}

/** @param replaced The provisioners of the StorageClasses that now name the stand-in driver. */
export function moveToStandInDriver(setup: ClusterSetup, replaced: readonly string[]): void {
  const nodes = setup.knownObjects.all<CSINode>('CSINode')
  if (nodes.length === 0) return
  const inUse = driversInUse(setup, replaced)
  const moved = new Set<string | undefined>(nodes.flatMap((node) => moveRegistrations(setup, node, replaced, inUse)))
  // The scheduler counts a volume against the driver that it names.
  for (const { manifest, object } of setup.knownObjects.all<PersistentVolume>('PersistentVolume'))
    if (moved.has(object.spec?.csi?.driver)) overrideField(setup, manifest, ['spec', 'csi', 'driver'], DISK_DRIVER)
}
