/**
 * Shared parts of the PersistentVolume controller: the resync period, phase updates and queue keys.
 *
 * Upstream: pkg/controller/volume/persistentvolume/pv_controller_base.go
 */
import type { Key } from '../../../api/object.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/types.generated.ts'
import type { Command, View } from '../../../client/controller.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { record, updateStatus } from '../../ask.ts'
import { oneStep } from '../../steps.ts'

export const VOLUMES = 'persistentvolumes'
export const CLAIMS = 'persistentvolumeclaims'

const PERIOD = seconds(15)

/** The time until the next periodic resync, at which a pending claim finds a volume that was created after it. */
export const untilResync = ({ now, draw }: View): Millis =>
  PERIOD - ((now + PERIOD - Math.floor(draw('resync') * PERIOD)) % PERIOD)

type VolumePhase = 'Available' | 'Bound' | 'Released' | 'Failed'

export function tellPhase(volume: PersistentVolume, phase: VolumePhase, message?: string): readonly Command[] {
  if (volume.status?.phase === phase) return []
  const { message: _, ...before } = volume.status ?? {}
  const status = { ...before, phase, ...(message !== undefined && { message }) }
  return oneStep(updateStatus(VOLUMES, { ...volume, status } as PersistentVolume))
}

/** Sets the Failed phase, and records the Event only on that transition. */
export function fail(volume: PersistentVolume, reason: string, why: string): readonly Command[] {
  const told = tellPhase(volume, 'Failed', why)
  return told.length > 0 ? [...told, record(volume, 'Warning', reason, why)] : []
}

const OF_VOLUME = 'volume '

export const keyOfVolume = (name: string): Key => `${OF_VOLUME}${name}`

type Settle<T> = (view: View, object: T, memory: unknown) => readonly Command[]

/** Builds a reconcile function that dispatches on claim and volume keys. */
export const looking =
  (settleClaim: Settle<PersistentVolumeClaim>, settleVolume: Settle<PersistentVolume>) =>
  (view: View, key: Key, memory: unknown): readonly Command[] => {
    if (key.startsWith(OF_VOLUME)) {
      const volume = view.get<PersistentVolume>(VOLUMES, key.slice(OF_VOLUME.length))
      return volume ? settleVolume(view, volume, memory) : []
    }
    const claim = view.get<PersistentVolumeClaim>(CLAIMS, key)
    return claim ? settleClaim(view, claim, memory) : []
  }
