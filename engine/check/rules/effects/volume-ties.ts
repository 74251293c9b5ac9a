/**
 * Decides from the manifests whether the volume of a claim is tied to a zone or a node.
 *
 * A volume of Amazon EBS, Compute Engine Persistent Disk or Azure Disk stays in its zone, unless it is regional or
 * zone-redundant (ZRS). One of OpenEBS Local PV, TopoLVM or Local Path Provisioner (without `sharedFileSystemPath`)
 * stays on its node. A PersistentVolume of the input stays where its `nodeAffinity` says.
 *
 * With `volumeBindingMode: Immediate`, the volume is assumed to be in the zone of the first Pod that uses it, or in all
 * zones of `allowedTopologies`. A real driver may choose a zone in which the Pod cannot run.
 */

import type { PersistentVolume } from '../../../api/types.generated.ts'
import { HOSTNAME_LABEL, NO_PROVISIONER, ZONE_LABEL } from '../../../api/well-known-names.ts'
import { allowedTopologyTerms, isShared } from '../../../controllers/csi/topology.ts'
import { storageClassNameOf } from '../../../kinds/core/persistentvolume/storage-class.ts'
import {
  findStorageClass,
  guessedScopeOf,
  type VolumeScope,
  volumeScopeOf,
} from '../../deploy/setup/storage-classes.ts'
import type { VolumeOrigin } from '../../findings/changes/volume-unreachable.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import { type Claim, claimsOf } from '../../model/objects/references.ts'
import { alternativesOfTerms, type NodeAlternatives } from './excluded-locations.ts'

export interface VolumeTie {
  readonly scope: VolumeScope
  readonly origin: VolumeOrigin
  /** Where the volume can be, whatever its Pod requires. */
  readonly locations: NodeAlternatives
}

/** The claim is bound to one of these volumes. */
function tieOfDeclared(volumes: readonly PersistentVolume[]): VolumeTie | undefined {
  const locations = volumes.flatMap(({ spec }) => alternativesOfTerms(spec?.nodeAffinity?.required?.nodeSelectorTerms))
  const isEachInOnePlace = (key: string): boolean =>
    locations.length === volumes.length &&
    locations.every((term) => term.some((one) => one.key === key && one.operator === 'In' && one.values?.length === 1))
  const origin = { from: 'declared-volume' } as const
  if (isEachInOnePlace(HOSTNAME_LABEL)) return { scope: 'node', origin, locations }
  return isEachInOnePlace(ZONE_LABEL) ? { scope: 'zone', origin, locations } : undefined
}

function guessedTie({ className }: Claim): VolumeTie | undefined {
  if (className === '') return undefined
  const scope = guessedScopeOf(className)
  return scope && { scope, origin: { from: 'guess', className }, locations: alternativesOfTerms() }
}

/** Leaves out the volumes that name another claim, or that another claim names. */
function withoutReserved(
  volumes: readonly PersistentVolume[],
  claimName: string,
  indexes: readonly ManifestIndex[],
): readonly PersistentVolume[] {
  if (volumes.length === 0) return volumes
  const named = new Set(indexes.flatMap((index) => claimsOf(index)).map(({ spec }) => spec.volumeName))
  return volumes.filter(({ metadata, spec }) =>
    spec?.claimRef?.name ? spec.claimRef.name === claimName : !named.has(metadata?.name),
  )
}

export function volumeTieOf(claim: Claim, claimName: string, indexes: readonly ManifestIndex[]): VolumeTie | undefined {
  const { className, spec } = claim
  const storageClass = findStorageClass(className, ...indexes)
  const isProvisioned = storageClass !== undefined && storageClass.provisioner !== NO_PROVISIONER
  const isCandidate = (volume: PersistentVolume): boolean =>
    spec.volumeName
      ? volume.metadata?.name === spec.volumeName
      : !isProvisioned && (storageClassNameOf(volume) ?? '') === (className ?? storageClass?.metadata.name ?? '')
  const candidates = indexes
    .flatMap((index) => index.all<PersistentVolume>('PersistentVolume'))
    .map(({ object }) => object)
    .filter(isCandidate)
  const volumes = spec.volumeName ? candidates : withoutReserved(candidates, claimName, indexes)
  if (volumes.length > 0) return tieOfDeclared(volumes)
  if (isShared(spec.accessModes)) return undefined
  if (!isProvisioned) return guessedTie(claim)
  const scope = volumeScopeOf(storageClass, ...indexes)
  const origin = {
    from: 'provisioner',
    className: storageClass.metadata.name,
    provisioner: storageClass.provisioner,
  } as const
  return scope && { scope, origin, locations: alternativesOfTerms(allowedTopologyTerms(storageClass)) }
}
