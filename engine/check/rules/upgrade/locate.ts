/**
 * Asks the diagnosis why a workload or an address was unavailable during a simulated upgrade, adds what only the tool's deletions tell, and
 * finds the field in the manifests.
 */

import type { World } from '../../../cluster/world.ts'
import type { RolloutCause } from '../../../diagnosis/causes/outages/catalogue.ts'
import { isExclusive, mountedClaimsOf } from '../../../diagnosis/lookup/cluster-state.ts'
import { isStored } from '../../../diagnosis/lookup/stored-workload.ts'
import { explainAddressOutage } from '../../../diagnosis/outages/addresses.ts'
import { explainOutage } from '../../../diagnosis/outages/explain.ts'
import type { OutageCause } from '../../../diagnosis/outages/outage.ts'
import { titleOfReference } from '../../../diagnosis/outages/titles.ts'
import type { Track } from '../../deploy/monitor/tracks.ts'
import { type AddressAvailability, type Interruption, isBrief } from '../../deploy/upgrade/address-watch.ts'
import type { SimulatedUpgrade } from '../../deploy/upgrade/attempt.ts'
import { isExpectedDowntime, type OutageReason } from '../../findings/changes/upgrade-outage-reasons.ts'
import { possibleCreator } from '../../load/references/operators.ts'
import type { Place } from '../../model/findings/finding.ts'
import { type FieldPath, titleOf } from '../../model/objects/identity.ts'
import { placeInWorkload } from '../scenarios/experiment.ts'

/** The reason for an outage, with the object and the field that hold it. */
export interface LocatedReason {
  readonly reason: OutageReason
  readonly object: string
  readonly place: Place
}

/** A field of the object with this title: in the new revision, or else in the base or the environment. */
function locateInUpgrade(
  { manifests, from, otherApplicationsObjects }: SimulatedUpgrade,
  object: string,
  ...path: FieldPath
): Omit<LocatedReason, 'reason'> {
  const all = [
    ...manifests,
    ...from.application.manifests,
    ...otherApplicationsObjects,
    ...from.options.environment.existing,
  ]
  return { object, place: (all.find((manifest) => titleOf(manifest) === object) ?? all[0]!).placeOf(path.map(String)) }
}

/**
 * Undefined unless the tool deletes the object. `isLikeRollout`: new Pods start, and every rollout of the deleted workload had
 * downtime too.
 */
function deletionCause(upgrade: SimulatedUpgrade, title: string, isLikeRollout = false): LocatedReason | undefined {
  const deletion = upgrade.deliveryResult.deletions.find(({ manifest }) => titleOf(manifest) === title)
  if (!deletion) return undefined
  return {
    reason: {
      type: 'object-deleted',
      action: upgrade.action,
      deleted: title,
      isRecreated: deletion.isRecreated,
      isLikeRollout,
    },
    ...locateInUpgrade(upgrade, title, 'metadata', 'name'),
  }
}

/** Old and new Pods cannot be relied on to run side by side. */
const needsDowntime = (world: World, { pods }: Track): boolean =>
  pods.some(
    (pod) =>
      mountedClaimsOf(world, pod).some(isExclusive) ||
      pod.spec.containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort)),
  )

const startsNewPods = ({ monitor }: SimulatedUpgrade): boolean =>
  monitor.tracks.some(({ entries }) => entries.some(({ change }) => change === 'ready'))

/** Why a rollout stops all Pods at once, with the workload as it is in `world`. */
function rolloutCauseIn(world: World, { workload, pods, uids }: Track): OutageCause<RolloutCause> | undefined {
  const moment = { world, pods }
  const outage = { workload, before: moment, after: moment, podUids: uids, images: { rules: [] } }
  return explainOutage(outage, { type: 'down-in-rollout' })
}

/** Why a workload had no ready Pod for a while. */
export function workloadCause(upgrade: SimulatedUpgrade, track: Track): LocatedReason | undefined {
  const { worldAtStart, monitor } = upgrade
  const { workload } = track
  const isAlsoInBase = isStored(worldAtStart, workload) && rolloutCauseIn(worldAtStart, track) !== undefined
  const deleted = deletionCause(upgrade, workload.title, isAlsoInBase && startsNewPods(upgrade))
  if (deleted) return deleted
  const found = rolloutCauseIn(monitor.world, track)
  if (!found) return undefined
  const { title, kind } = workload
  return {
    reason: {
      type: 'all-pods-stop',
      strategy: found.cause,
      kind,
      isAlsoInBase,
      needsDowntime: needsDowntime(monitor.world, track),
    },
    object: title,
    // The finding is about the workload, also if its autoscaler sets the replicas.
    place: placeInWorkload(workload, ...(found.object.kind === kind ? found.field : ['spec', 'replicas'])),
  }
}

/** An operator in the input that may create Services. */
const serviceCreator = ({ to }: SimulatedUpgrade, namespace: string): string | undefined =>
  (to.installation && possibleCreator(to.installation.setup.input, 'services')) ??
  to.options.peers?.possibleCreatorIn(namespace, 'services')

function changedAddressCause(
  upgrade: SimulatedUpgrade,
  track: AddressAvailability,
  outage: Interruption,
): LocatedReason | undefined {
  const { worldAtStart, monitor } = upgrade
  const { address, failureReason, until } = outage
  const endedLength = isBrief(outage) ? 'brief' : 'long'
  const found = explainAddressOutage({
    before: { world: worldAtStart, pods: monitor.tracks.flatMap(({ initialPods }) => initialPods) },
    after: monitor.world,
    route: address.route === undefined ? undefined : address.object,
    oldTarget: track.address.target,
    target: address.target,
    failure: failureReason,
    length: until === undefined ? 'lasting' : endedLength,
    startsNewPods: startsNewPods(upgrade),
  })
  if (!found) return undefined
  const { cause, object, field } = found
  if (cause.type === 'address-missing') return deletionCause(upgrade, titleOfReference(object))
  const creator = cause.type === 'backend-deleted' && {
    possibleCreator: serviceCreator(upgrade, address.target.namespace),
  }
  return { reason: { ...cause, ...creator }, ...locateInUpgrade(upgrade, titleOfReference(object), ...field) }
}

/** Undefined if the address was lost through another workload, on which its Pods depend. */
export function addressCause(
  upgrade: SimulatedUpgrade,
  track: AddressAvailability,
  outage: Interruption,
): LocatedReason | undefined {
  const ofWorkload = upgrade.monitor.tracks
    .filter(({ workload, outages }) => track.workloads.includes(workload.title) && outages.length > 0)
    .map((workloadTrack) => workloadCause(upgrade, workloadTrack))
    .find(Boolean)
  // A workload that stops in every rollout is unavailable whatever its Service does.
  if (ofWorkload && isExpectedDowntime(ofWorkload.reason) && outage.until !== undefined) return ofWorkload
  return (
    changedAddressCause(upgrade, track, outage) ??
    ofWorkload ??
    (outage.failureReason === 'absent' ? deletionCause(upgrade, track.address.object) : undefined)
  )
}
