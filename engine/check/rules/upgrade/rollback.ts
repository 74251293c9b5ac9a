/**
 * The `rollback` scenario: after a simulated upgrade, the deployment tool applies the base again, as after `helm rollback` or a
 * revert in git. It reports rejections, stuck rollouts and lost data. `change` is the upgrade, and `rollback` the way back, whose
 * target (`to`) is the base.
 *
 * A change can succeed and still be impossible to undo. For example, a claim can be enlarged, but not shrunk.
 */
import { type KubeObject, keyOf } from '../../../api/object.ts'
import type { PersistentVolumeClaim } from '../../../api/types.generated.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { getObject, listObjects } from '../../../etcd/store.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { sum } from '../../../std/lists.ts'
import type { Installation } from '../../deploy/cluster/installation.ts'
import type { TrackEntry } from '../../deploy/monitor/tracks.ts'
import { historyAfter, type SimulatedUpgrade, simulateUpgrade } from '../../deploy/upgrade/attempt.ts'
import { byTitle } from '../../deploy/upgrade/prerequisites.ts'
import { failingObjectsIn } from '../../deploy/upgrade/revision.ts'
import { createFinding } from '../../findings/rule.ts'
import { scenarioRollbackRule } from '../../findings/scenarios/scenario-rollback.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { kindOf, locationIn, nameOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ScenarioResult, WorkloadOutcome } from '../../model/runs/scenario-result.ts'
import { availabilityOf } from './outages.ts'
import { rejectionsOf } from './rejections.ts'
import { stuckRolloutsOf } from './stuck-rollouts.ts'
import { changeTimeline } from './timeline.ts'

export interface RollbackOutcome {
  readonly result: ScenarioResult
  readonly findings: readonly Finding[]
}

export const skippedRollback = (skipped: string): RollbackOutcome => ({
  result: { scenario: 'rollback', skipped, workloads: [] },
  findings: [],
})

const claimsIn = (world: World): readonly PersistentVolumeClaim[] =>
  listObjects(storeOf(world), 'persistentvolumeclaims') as readonly PersistentVolumeClaim[]

/** The claim's own manifest, or else that of the StatefulSet or namespace with which it was deleted. */
function manifestBehindClaim(
  change: SimulatedUpgrade,
  { metadata: { namespace, name } }: KubeObject,
): Manifest | undefined {
  const old = byTitle(change.from.application.manifests)
  // A StatefulSet names its claims TEMPLATE-STATEFULSET-ORDINAL, such as `data-db-0`.
  const withoutOrdinal = name.replace(/-\d+$/, '')
  const statefulSet = [...old.values()].find(
    (manifest) =>
      titleOf(manifest) === `StatefulSet ${namespace}/${nameOf(manifest)}` &&
      withoutOrdinal.endsWith(`-${nameOf(manifest)}`),
  )
  return old.get(`PersistentVolumeClaim ${namespace}/${name}`) ?? statefulSet ?? old.get(`Namespace ${namespace}`)
}

function lostDataTimeline(rollback: SimulatedUpgrade, manifest: Manifest): readonly string[] {
  const end: TrackEntry = { at: rollback.monitor.world.now, text: 'the base is deployed again, without the data' }
  return changeTimeline(rollback, [titleOf(manifest)], [end])
}

function lostClaims(change: SimulatedUpgrade, rollback: SimulatedUpgrade): readonly Finding[] {
  const store = storeOf(rollback.monitor.world)
  const findings = claimsIn(change.worldAtStart).flatMap((claim) => {
    const volume = claim.spec?.volumeName
    if (!volume) return []
    const current = getObject(store, 'persistentvolumeclaims', keyOf(claim)) as PersistentVolumeClaim | undefined
    const hasSurvived = current?.metadata.uid === claim.metadata.uid
    const isBoundAgain = current?.status?.phase === 'Bound' && current.spec?.volumeName === volume
    const manifest = hasSurvived || isBoundAgain ? undefined : manifestBehindClaim(change, claim)
    if (!manifest) return []
    return createFinding(scenarioRollbackRule, locationIn(manifest, ['metadata', 'name']), {
      type: 'claim-lost',
      claim: keyOf(claim),
      isVolumeRetained: getObject(store, 'persistentvolumes', volume) !== undefined,
      action: change.action,
      timeline: lostDataTimeline(rollback, manifest),
    })
  })
  // One finding for each manifest, about its first claim.
  return [...new Map(findings.toReversed().map((finding) => [finding.object, finding])).values()]
}

const lostResources = (change: SimulatedUpgrade, rollback: SimulatedUpgrade): readonly Finding[] =>
  change.deliveryResult.deletions
    .filter(({ manifest }) => kindOf(manifest) === 'CustomResourceDefinition')
    .map(({ manifest }) =>
      createFinding(scenarioRollbackRule, locationIn(manifest, ['metadata', 'name']), {
        type: 'custom-resources-lost',
        action: change.action,
        timeline: lostDataTimeline(rollback, manifest),
      }),
    )

/** The titles of the objects that a rejected rollback leaves in their new revision. */
function objectsNotRolledBack(
  change: SimulatedUpgrade,
  { manifests, deliveryResult }: SimulatedUpgrade,
): ReadonlySet<string> {
  if (deliveryResult.failures.length === 0) return new Set()
  const current = byTitle(change.manifests)
  const written = new Set(deliveryResult.applied.map(({ manifest }) => titleOf(manifest)))
  const differing = manifests.filter((manifest) => !jsonEquals(manifest.object, current.get(titleOf(manifest))?.object))
  return new Set([
    ...differing.map(titleOf).filter((title) => !written.has(title)),
    ...deliveryResult.failures.map(({ manifest }) => titleOf(manifest)),
  ])
}

/** The table of the scenario. `failures` are its findings about rejections and stuck rollouts. */
function rollbackResult(
  change: SimulatedUpgrade,
  rollback: SimulatedUpgrade,
  failures: readonly Finding[],
): ScenarioResult {
  const availability = availabilityOf(rollback)
  const blocked = objectsNotRolledBack(change, rollback)
  const baseManifests = byTitle(rollback.manifests)
  const broken = failingObjectsIn(rollback.to)
  const workloads = availability
    .filter(({ workload }) => baseManifests.has(workload))
    .map(({ workload, outages }): WorkloadOutcome => {
      if (broken.has(workload))
        return { workload, staysAvailable: undefined, finishes: undefined, outage: 0, cause: 'not ready in the base' }
      const outage = sum(outages.map(({ from, until }) => until - from))
      const finished = { workload, staysAvailable: outages.length === 0, finishes: true, outage }
      if (blocked.has(workload)) return { ...finished, finishes: false, cause: 'the rollback is rejected' }
      if (!rollback.unfinishedRollouts.some((track) => track.workload.title === workload)) return finished
      // Without a finding, it is not known whether the rollout would be stuck in a real cluster.
      const isStuck = failures.some(({ object }) => object === workload)
      return { ...finished, finishes: isStuck ? false : undefined, cause: 'its Pods do not become ready' }
    })
  return { scenario: 'rollback', workloads, availability }
}

/** What a first installation of the base reports is not a problem of the rollback. */
function rollbackRejections(rollback: SimulatedUpgrade): readonly Finding[] {
  const broken = failingObjectsIn(rollback.to)
  const failures = rollback.deliveryResult.failures.filter(({ manifest }) => !broken.has(titleOf(manifest)))
  return rejectionsOf({ ...rollback, deliveryResult: { ...rollback.deliveryResult, failures } }).findings
}

/** Reports a finding of the change back to the base as one of the scenario. */
function asRollbackFinding(type: 'rollback-rejected' | 'rollback-stuck', finding: Finding): Finding {
  const { rule: _rule, cause: _cause, predictedBy: _predictedBy, place, object, ...failure } = finding
  return createFinding(scenarioRollbackRule, { place, object }, { type, failure })
}

/** @param previous The manifests of the base, as the tool sent them. */
export function rollBack(change: SimulatedUpgrade, previous: readonly Manifest[]): RollbackOutcome {
  if (change.deliveryResult.failures.length > 0) return skippedRollback('the change is rejected')
  const { from: base, to: current, otherApplicationsObjects } = change
  // If the change removed the application, the way back is a new installation.
  const isRemoved = !current.installation
  const delivery = (isRemoved ? undefined : base.delivery.forUpgradeFrom?.(current.application)) ?? base.delivery
  const from = { ...current, installation: current.installation ?? emptied(base.installation) }
  const operation = isRemoved ? 'install' : 'rollback'
  const action = delivery.tool === 'Helm' ? 'helm rollback' : `after a revert, ${delivery.actionName}`
  const steps = delivery.steps(operation, change.manifests, previous)
  const rollback = simulateUpgrade(historyAfter(change), {
    isRollback: true,
    from,
    to: base,
    action,
    manifests: previous,
    steps,
    otherApplicationsObjects,
  })
  const failures = [
    ...rollbackRejections(rollback).map((finding) => asRollbackFinding('rollback-rejected', finding)),
    ...stuckRolloutsOf(rollback).findings.map((finding) => asRollbackFinding('rollback-stuck', finding)),
  ]
  const lost =
    rollback.deliveryResult.failures.length > 0
      ? []
      : [...lostClaims(change, rollback), ...lostResources(change, rollback)]
  return { result: rollbackResult(change, rollback, failures), findings: [...failures, ...lost] }
}

/** The cluster of an application that has been removed. */
const emptied = (installation: Installation): Installation => ({
  ...installation,
  setup: { ...installation.setup, input: indexManifests([]) },
})
