/**
 * What few pods ask of their kubelet: hooks, probes by command, another size while they run, claims, pull secrets, directories of the
 * machine. It is a part of its own, loaded when the first pod asks.
 */
import type { Pod, Volume } from '../../api/types.generated.ts'
import { claimNameOf } from '../../kinds/core/persistentvolumeclaim/claim-name.ts'
import { part } from '../../std/part.ts'
import type { Turn } from '../turn.ts'
import type { MissingReference } from './environment.ts'

export const seldom = part<typeof import('./seldom.ts')>('pods')

/** Pods that a kubelet takes from files of its machine. */
export const staticPods = part<typeof import('./static-pods.ts')>('static-pods')

/** The machine as its administrator meets it. */
export const host = part<typeof import('../host/host.ts')>('host')

/** The volume as it would be if the pod had named what is behind its claim, or what the pod's Event says. */
export function unclaimed(turn: Turn, pod: Pod, volume: Volume): Volume | MissingReference {
  const claim = claimNameOf(pod.metadata.name, volume)
  const source = claim === undefined ? volume : seldom().behindClaim(turn, pod, volume, claim)
  const isReplaced = turn.machine.isStandIn && 'name' in source && unmodelledSourceOf(source) !== undefined
  return isReplaced ? { name: source.name, emptyDir: {} } : source
}

const MODELLED_FIELDS: ReadonlySet<string> = new Set([
  'name',
  'configMap',
  'downwardAPI',
  'emptyDir',
  'hostPath',
  'image',
  'projected',
  'secret',
])

/** The source of a volume that no kubelet here can mount: `nfs`, `csi`. */
export const unmodelledSourceOf = (volume: Volume): string | undefined =>
  Object.keys(volume).find((field) => !MODELLED_FIELDS.has(field))
