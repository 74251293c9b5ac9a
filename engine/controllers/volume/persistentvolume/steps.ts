/**
 * How the binder goes on: one write after another, each to what came of the one before, and everything again from time to time.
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

/** All that waits is looked at again at the same time: that is when a claim finds a volume that came after it. */
export const untilResync = ({ now, draw }: View): Millis =>
  PERIOD - ((now + PERIOD - Math.floor(draw('resync') * PERIOD)) % PERIOD)

type VolumePhase = 'Available' | 'Bound' | 'Released' | 'Failed'

export function tellPhase(volume: PersistentVolume, phase: VolumePhase, message?: string): readonly Command[] {
  if (volume.status?.phase === phase) return []
  const { message: _, ...before } = volume.status ?? {}
  const status = { ...before, phase, ...(message !== undefined && { message }) }
  return oneStep(updateStatus(VOLUMES, { ...volume, status } as PersistentVolume))
}

/** Said once, with the phase. */
export function fail(volume: PersistentVolume, reason: string, why: string): readonly Command[] {
  const told = tellPhase(volume, 'Failed', why)
  return told.length > 0 ? [...told, record(volume, 'Warning', reason, why)] : []
}

// ---- keys ----

const OF_VOLUME = 'volume '

export const keyOfVolume = (name: string): Key => `${OF_VOLUME}${name}`

type Settle<T> = (view: View, object: T, memory: unknown) => readonly Command[]

/** Looks after claims under their own keys, and after volumes under theirs. */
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
