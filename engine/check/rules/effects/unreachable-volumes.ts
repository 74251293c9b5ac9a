/**
 * Reports a workload that keeps a claim, but may no longer run in the zone or on the node of the claim's volume.
 *
 * The base is taken to be running, so the revert of such a change is reported too. Without the StorageClass, a ReadWriteOnce volume is
 * guessed to be zonal, although every simulated node can reach it.
 */

import { HOSTNAME_LABEL, REGION_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { mountedClaimsOf } from '../../../diagnosis/lookup/cluster-state.ts'
import { parseSchedulerMessage } from '../../../diagnosis/reports/symptoms.ts'
import { conditionOf } from '../../../kinds/core/pod/pod-state.ts'
import { unique } from '../../../std/lists.ts'
import { claimTemplatesOf, findClaim } from '../../deploy/setup/storage-classes.ts'
import { type MovedFromVolume, volumeUnreachableRule } from '../../findings/changes/volume-unreachable.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding, FindingLocation } from '../../model/findings/finding.ts'
import { locationIn } from '../../model/objects/identity.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { Claim } from '../../model/objects/references.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { ChangeContext } from './change.ts'
import { alternativesOfWorkload, excludedLocations } from './excluded-locations.ts'
import { claimsFromTemplate, successorOf, templateNamesOf } from './mounts.ts'
import { volumeTieOf } from './volume-ties.ts'

interface NamedClaim {
  readonly name: string
  readonly claim: Claim
}

const claimNamesInVolumes = ({ spec }: Workload): readonly string[] =>
  (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [])

/** The claims that Pods of both revisions use. Of those from one template, it has the last, whose Pod is replaced first. */
function keptClaims(old: Workload, next: Workload, indexes: readonly ManifestIndex[]): readonly NamedClaim[] {
  if (old.namespace !== next.namespace || old.replicas === 0 || next.replicas === 0) return []
  const used = new Set([
    ...claimNamesInVolumes(next),
    ...templateNamesOf(next).flatMap((template) => claimsFromTemplate(next, template)),
  ])
  const named = claimNamesInVolumes(old).flatMap((name) => {
    const claim = indexes.map((index) => findClaim(index, old.namespace, name)).find(Boolean)
    return claim && used.has(name) ? { name, claim } : []
  })
  const templates = indexes.flatMap((index) => claimTemplatesOf(index, old))
  const generated = templateNamesOf(old).flatMap((template, position) => {
    const name = claimsFromTemplate(old, template).findLast((one) => used.has(one))
    const claim = templates.find(({ path }) => path.at(-1) === position)
    return name && claim ? { name, claim } : []
  })
  return [...named, ...generated]
}

export interface MoveFromVolume {
  readonly claim: Claim
  readonly location: FindingLocation
  readonly cause: MovedFromVolume
}

/**
 * The kept claims whose volume may be in a zone or on a node that the new revision of the workload no longer allows.
 * @param indexes The objects of the cluster before the change.
 */
export function movesFromVolumes(
  old: Workload,
  next: Workload,
  indexes: readonly ManifestIndex[],
): readonly MoveFromVolume[] {
  // The nodes that each revision allows, by its nodeSelector, nodeName and required node affinity.
  const allowedBefore = alternativesOfWorkload(old)
  const allowedAfter = alternativesOfWorkload(next)
  const constrainedLabels = unique(allowedAfter.flat().map(({ key }) => key))
  if (constrainedLabels.length === 0) return []
  return keptClaims(old, next, indexes).flatMap(({ name, claim }) => {
    const tie = volumeTieOf(claim, name, indexes)
    if (!tie) return []
    const { scope, origin, locations } = tie
    const scopeLabel = scope === 'zone' ? ZONE_LABEL : HOSTNAME_LABEL
    // A zone is also excluded by another region. A single node is excluded by any of its labels.
    const labels = unique([scopeLabel, ...(scope === 'zone' ? [REGION_LABEL] : constrainedLabels)])
    // The volume is somewhere that both the old revision and its own topology allow.
    const exclusions = labels.flatMap((key) => excludedLocations(key, [allowedBefore, locations], allowedAfter) ?? [])
    // If only some of those places are excluded, the volume may still be reachable. That is reported only for the zone or the hostname
    // itself, and only if the provisioner of a declared StorageClass is known to tie the volume to it.
    const found = exclusions.find(
      ({ key, excludesAll }) => excludesAll || (key === scopeLabel && origin.from === 'provisioner'),
    )
    if (!found) return []
    const { key, excluded, excludesAll, field } = found
    const label = key === scopeLabel ? undefined : key
    const cause: MovedFromVolume = {
      type: 'moved-from-volume',
      claim: name,
      scope,
      origin,
      label,
      excluded,
      excludesAll,
    }
    return { claim, location: locationIn(next.manifest, field), cause }
  })
}

/** What the simulated scheduler says about a Pod that cannot reach the volume of the claim. */
function schedulerMessageAbout(world: World, namespace: string, claimName: string): string | undefined {
  return allPods(world)
    .filter(({ metadata }) => metadata.namespace === namespace)
    .filter((pod) => mountedClaimsOf(world, pod).some(({ claim }) => claim.metadata.name === claimName))
    .map((pod) => parseSchedulerMessage(conditionOf(pod, 'PodScheduled')?.message ?? ''))
    .find(({ nodeSymptoms }) => nodeSymptoms.has('volume-node-affinity'))?.aboutNodes
}

export function unreachableVolumes(change: ChangeContext): readonly Finding[] {
  const { oldObjects, otherObjects, after } = change
  // A claim that is created again gets a new volume.
  const keepsVolume = ({ claim: { owner } }: MoveFromVolume): boolean =>
    owner.kind !== 'PersistentVolumeClaim' || !change.removalOf(owner.manifest)
  return oldObjects.workloads.flatMap((old) => {
    const hasClaims = claimNamesInVolumes(old).length + templateNamesOf(old).length > 0
    const next = hasClaims && successorOf(change, old)
    const move = next && movesFromVolumes(old, next, [oldObjects, otherObjects]).find(keepsVolume)
    if (!move) return []
    const schedulerMessage = schedulerMessageAbout(after.world, old.namespace, move.cause.claim)
    return createFinding(volumeUnreachableRule, move.location, { ...move.cause, schedulerMessage })
  })
}
