/** Compares a claim with the PersistentVolumes that exist, and names what keeps the closest one from being bound. */

import { keyFor, keyOf } from '../../api/object.ts'
import { matchesSelector } from '../../api/selector.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../api/types.generated.ts'
import { BETA_STORAGE_CLASS_ANNOTATION } from '../../api/well-known-names.ts'
import { wholeUnits } from '../../scheduler/resources.ts'
import type { VolumeProperty } from '../causes/storage/claims.ts'
import { fieldShows } from '../lookup/recorded-events.ts'
import type { Link } from '../model/chain.ts'
import { getShows } from '../model/evidence.ts'
import { referenceTo } from '../model/subject.ts'

const CLAIM_FIELDS: Readonly<Record<VolumeProperty, readonly string[]>> = {
  storageClassName: ['spec', 'storageClassName'],
  capacity: ['spec', 'resources', 'requests', 'storage'],
  accessModes: ['spec', 'accessModes'],
  volumeMode: ['spec', 'volumeMode'],
  labels: ['spec', 'selector'],
}

export const classNameOf = ({ metadata, spec }: PersistentVolume | PersistentVolumeClaim): string =>
  metadata.annotations?.[BETA_STORAGE_CLASS_ANNOTATION] ?? spec?.storageClassName ?? ''

function propertyLinks(claim: PersistentVolumeClaim, volume: PersistentVolume): readonly Link[] {
  const links: Link[] = []
  const differs = (property: VolumeProperty, wanted: string, offered: string): void => {
    const path = property === 'labels' ? '.metadata.labels' : `.spec.${property}`
    const shown = property === 'accessModes' ? `${path}[*]` : path
    const isShown = offered !== '' && offered !== '{}'
    const reference = referenceTo('persistentvolumes', volume)
    links.push({
      cause: { type: 'volume-differs', volume: reference.name, property, wanted, offered },
      object: referenceTo('persistentvolumeclaims', claim),
      field: CLAIM_FIELDS[property],
      evidence: [isShown ? fieldShows(reference, shown, offered) : getShows(reference, [], reference.name)],
    })
  }
  const { accessModes = [], volumeMode = 'Filesystem', selector, resources, volumeName } = claim.spec ?? {}
  const { accessModes: modes = [], volumeMode: mode = 'Filesystem', capacity } = volume.spec ?? {}
  const requested = String(resources?.requests?.storage ?? 0)
  const size = String(capacity?.storage ?? 0)
  if (classNameOf(claim) !== classNameOf(volume)) differs('storageClassName', classNameOf(claim), classNameOf(volume))
  if (wholeUnits(requested) > wholeUnits(size)) differs('capacity', requested, size)
  if (!accessModes.every((one) => modes.includes(one))) differs('accessModes', accessModes.join(' '), modes.join(' '))
  if (volumeMode !== mode) differs('volumeMode', volumeMode, mode)
  if (selector && !volumeName && !matchesSelector(selector, volume.metadata.labels))
    differs('labels', JSON.stringify(selector), JSON.stringify(volume.metadata.labels ?? {}))
  return links
}

function reservationLink(claim: PersistentVolumeClaim, volume: PersistentVolume): Link | undefined {
  const { namespace, name = '', uid } = volume.spec?.claimRef ?? {}
  const holder = keyFor(namespace, name)
  if (!name || (holder === keyOf(claim) && (!uid || uid === claim.metadata.uid))) return undefined
  const object = referenceTo('persistentvolumes', volume)
  if (volume.status?.phase === 'Released') {
    const evidence = [getShows(object, [], 'Released')]
    return { cause: { type: 'volume-released', claim: holder }, object, field: ['spec', 'claimRef'], evidence }
  }
  return {
    cause: { type: 'volume-taken', volume: object.name, claim: holder },
    object: referenceTo('persistentvolumeclaims', claim),
    evidence: [getShows(object, [], holder)],
  }
}

/** A volume that another claim uses is a worse guess than a free one with one wrong property. */
const distanceOf = (links: readonly Link[]): number =>
  links.reduce(
    (sum, { cause }) => sum + (cause.type === 'volume-taken' ? 5 : cause.type === 'volume-released' ? 1 : 2),
    0,
  )

/** What is wrong with the closest volume: nothing if it matches, and undefined if there are no volumes. */
export const closestVolumeLinks = (
  claim: PersistentVolumeClaim,
  volumes: readonly PersistentVolume[],
): readonly Link[] | undefined =>
  volumes
    .map((volume) => [reservationLink(claim, volume) ?? [], propertyLinks(claim, volume)].flat())
    .sort((one, other) => distanceOf(one) - distanceOf(other))[0]
