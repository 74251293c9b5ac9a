/**
 * The rule `volume-unreachable`.
 *
 * It is an error if the Pods cannot run anywhere that the volume could be. It is a warning if they can reach only some
 * of those places, or if the StorageClass is not in the input.
 */
import type { Doubt } from '../../model/findings/doubt.ts'
import { unseen, withEvidence } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'

/** How it is known, or why it is guessed, that a volume cannot move. */
export type VolumeOrigin =
  | { readonly from: 'provisioner'; readonly className: string; readonly provisioner: string }
  | { readonly from: 'declared-volume' }
  | { readonly from: 'guess'; readonly className: string | undefined }

export interface MovedFromVolume {
  readonly type: 'moved-from-volume'
  readonly claim: string
  readonly scope: 'zone' | 'node'
  readonly origin: VolumeOrigin
  /** The node label that the change constrains, unless it is the zone or the name of the node. */
  readonly label: string | undefined
  /** The values that the base allows and the change excludes. Empty if the base names none. */
  readonly excluded: readonly string[]
  /** The change excludes every location where the volume can be. */
  readonly excludesAll: boolean
  /** Only a kustomize patch of the workload was read. */
  readonly isFromPatch?: boolean
  readonly schedulerMessage?: string | undefined
}

function volumeOriginText({ origin, scope }: MovedFromVolume): string {
  const stay = `stay ${scope === 'zone' ? 'in the zone' : 'on the node'} where they were made`
  if (origin.from === 'declared-volume')
    return 'The nodeAffinity of its PersistentVolume says which nodes can reach it.'
  if (origin.from === 'provisioner')
    return `StorageClass "${origin.className}" has the provisioner ${origin.provisioner}, whose volumes ${stay}.`
  const storageClass = origin.className ? `StorageClass "${origin.className}"` : 'the default StorageClass'
  return `The input does not describe the volumes of ${storageClass}. It is a guess that they ${stay}.`
}

function excludedLocationText({ scope, label, excluded }: MovedFromVolume): string {
  const values = excluded.join(' or ')
  if (label) return values ? `on a node with ${label}=${values}` : `on a node with another ${label}`
  const preposition = scope === 'zone' ? 'in' : 'on'
  return values ? `${preposition} ${scope} ${values}` : `${preposition} another ${scope}`
}

function doubtOf({ origin, label, excludesAll, isFromPatch }: MovedFromVolume): Doubt | undefined {
  if (origin.from === 'guess') return unseen('the input does not describe the volume')
  if (isFromPatch) return unseen('only a patch of the workload was read')
  // A node can get other labels together with the change, but not another name or zone.
  if (label) return unseen('the node may get other labels together with the change')
  return excludesAll ? undefined : unseen('the volume may be in a location that the change allows')
}

function describeMovedFromVolume(cause: MovedFromVolume): FindingText {
  const { claim, scope, isFromPatch, schedulerMessage } = cause
  const doubt = doubtOf(cause)
  const volume = `the volume of PersistentVolumeClaim "${claim}" is ${excludedLocationText(cause)}`
  const because = [volumeOriginText(cause)]
  if (isFromPatch) because.push('Only this patch was read, because its remote base was not fetched.')
  if (schedulerMessage) because.push(`FailedScheduling: ${schedulerMessage}`)
  return {
    doubt: doubt && withEvidence(doubt),
    message: `its new Pod cannot be scheduled and stays Pending ${doubt ? 'if' : 'because'} ${volume}, which the change excludes`,
    because,
    fix: `Keep the Pod with its volume (\`kubectl describe pv\` shows the ${scope}), or restore a snapshot or backup into a new claim.`,
  }
}

export const volumeUnreachableRule: Rule<MovedFromVolume> = {
  name: 'volume-unreachable',
  severity: 'error',
  description: 'A change moves a Pod away from the zone or node of its volume.',
  why: 'A zonal disk or a local volume stays where it was made, so no node suits both the Pod and the volume.',
  fix: 'Let the Pod run in the zone or on the node of its volume. To move the data, restore a snapshot or a backup into a new PersistentVolumeClaim.',
  requires: ['base'],
  describe: describeMovedFromVolume,
}
