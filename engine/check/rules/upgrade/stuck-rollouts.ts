/** Reports workloads that become ready in a first installation, but whose rollout never finishes in an upgrade of a running cluster. */

import { isDeleting } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { desiredReplicas } from '../../../diagnosis/lookup/stored-workload.ts'
import { explainPods } from '../../../diagnosis/readiness/pod-problems.ts'
import { isPodReady } from '../../../kinds/core/pod/pod-state.ts'
import { unique } from '../../../std/lists.ts'
import type { Track } from '../../deploy/monitor/tracks.ts'
import { isReadyReplica } from '../../deploy/monitor/workload.ts'
import type { SimulatedUpgrade } from '../../deploy/upgrade/attempt.ts'
import { storedAs } from '../../deploy/upgrade/prerequisites.ts'
import { failingObjectsIn } from '../../deploy/upgrade/revision.ts'
import { type DeletedReference, type RolloutObstacle, rolloutStuckRule } from '../../findings/changes/rollout-stuck.ts'
import { isMultiAttach, type LintCause } from '../../findings/lints/lint-cause.ts'
import { createFinding } from '../../findings/rule.ts'
import { targetTitle } from '../../load/references/edge.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { referencesOf } from '../../model/objects/references.ts'
import { durationText } from '../../model/runs/simulated-time.ts'
import { isReplaced } from '../scenarios/availability.ts'
import type { LocatedCause } from '../scenarios/experiment.ts'
import { locateCause } from '../scenarios/locate.ts'
import { blockingFailures } from './rejections.ts'
import { changeTimeline, podEntries } from './timeline.ts'

const STUCK_LINT = 'stuck-rollout'

export interface StuckRollouts {
  readonly findings: readonly Finding[]
  /** The workloads of which it is not known whether they would be stuck, with the reason. */
  readonly inconclusive: readonly InconclusiveRollout[]
}

interface InconclusiveRollout {
  readonly manifest: Manifest
  readonly reason: string
  readonly fix: string
}

/** The new revision still refers to an object that the change deletes. */
function deletedReferenceCause(
  { to, deliveryResult, monitor }: SimulatedUpgrade,
  { workload }: Track,
): LocatedCause<DeletedReference> | undefined {
  const isGone = (manifest: Manifest): boolean => {
    const stored = storedAs(monitor.world, manifest)
    return !stored || isDeleting(stored.object)
  }
  const deleted = new Set(
    deliveryResult.deletions.flatMap(({ manifest }) => (isGone(manifest) ? titleOf(manifest) : [])),
  )
  for (const reference of referencesOf(to.installation!.setup.input)) {
    const { from, podsStartWithoutIt, kind, path } = reference
    if (podsStartWithoutIt || titleOf(from) !== workload.title) continue
    const title = targetTitle(reference)
    if (deleted.has(title))
      return { cause: { type: 'deleted-reference', kind, deleted: title }, place: from.placeOf(path.map(String)) }
  }
  return undefined
}

const unreadyPodsOf = ({ pods }: Track): readonly Pod[] => pods.filter((pod) => !isPodReady(pod))

function rolloutObstacleOf(upgrade: SimulatedUpgrade, track: Track): LocatedCause<RolloutObstacle> {
  const deletedReference = deletedReferenceCause(upgrade, track)
  if (deletedReference) return deletedReference
  const { world } = upgrade.monitor
  // Places are found as in the scenarios, with the upgraded cluster in place of their steady state.
  const deployed = { ...upgrade.to.installation!.deployed!, applied: upgrade.deliveryResult.applied }
  const baseline = { deployed, world, hasInferredNodes: deployed.hasInferredNodes }
  const isRollout = track.initialPods.length > 0 && !isReplaced(track)
  const { cause, place } = locateCause({ baseline, monitor: upgrade.monitor }, track, {
    type: 'not-replaced',
    isRollout,
  })
  if (cause.type !== 'replacements-not-ready') return { cause, place }
  const evidence = unique([...cause.evidence, ...explainPods(world, unreadyPodsOf(track)).because])
  return { cause: { ...cause, evidence }, place }
}

/**
 * Whether more or other nodes could let the new Pod run. They cannot if a DaemonSet's Pod conflicts with other Pods,
 * because it must run on every node.
 */
function dependsOnNodes(obstacle: RolloutObstacle, { workload }: Track): boolean {
  if (obstacle.type !== 'unschedulable-pod') return false
  const conflictsWithPods = obstacle.obstacle === 'anti-affinity' || obstacle.obstacle === 'host-port'
  return !(workload.kind === 'DaemonSet' && conflictsWithPods)
}

/** The titles of the workloads that are not in the new revision, but still have Pods. */
function workloadsLeftRunning({ deliveryResult, monitor }: SimulatedUpgrade): readonly string[] {
  const running = new Set(monitor.tracks.flatMap(({ workload, pods }) => (pods.length > 0 ? workload.title : [])))
  return deliveryResult.leftBehind.map(({ manifest }) => titleOf(manifest)).filter((title) => running.has(title))
}

function hasMultiAttachError(world: World, track: Track, obstacle: RolloutObstacle): boolean {
  if (obstacle.type === 'exclusive-volume') return obstacle.isMultiAttach
  return (
    obstacle.type === 'replacements-not-ready' && explainPods(world, unreadyPodsOf(track)).symptoms.has('multi-attach')
  )
}

function stuckRolloutFinding(
  upgrade: SimulatedUpgrade,
  track: Track,
  { cause, place }: LocatedCause<RolloutObstacle>,
  hasInferredNodes: boolean,
): Finding {
  const { world } = upgrade.monitor
  const { title } = track.workload
  const oldUids = new Set(track.initialPods.map(({ metadata }) => metadata.uid))
  const updated = track.pods.filter((pod) => isReadyReplica(pod) && !oldUids.has(pod.metadata.uid)).length
  const progress = `${updated} of ${desiredReplicas(world, track.workload)} Pods are new and ready`
  const end = {
    at: world.now,
    text: `${progress}; nothing has changed for ${durationText(world.now - track.progressAt)}`,
  }
  const isNewWorkload = track.initialPods.length === 0
  const location = { place, object: title }
  const finding = createFinding(rolloutStuckRule, location, {
    ...cause,
    leftRunning: isNewWorkload ? workloadsLeftRunning(upgrade) : [],
    mayShareNode: hasInferredNodes && hasMultiAttachError(world, track, cause),
    timeline: changeTimeline(upgrade, [title], [...podEntries(upgrade, [title]), end]),
  })
  return { ...finding, predictedBy: [STUCK_LINT] }
}

/** The simulated rollout was lucky, but the lint has shown that it is stuck if the new Pod gets another node. */
function schedulingDependentRollouts(upgrade: SimulatedUpgrade): readonly Finding[] {
  const { to, monitor, unfinishedRollouts } = upgrade
  const rolled = monitor.tracks.filter(
    (track) => track.initialPods.length > 0 && isReplaced(track) && !unfinishedRollouts.includes(track),
  )
  return to.result.findings
    .filter(({ rule, cause }) => rule === STUCK_LINT && isMultiAttach(cause as LintCause))
    .filter(({ object }) => rolled.some(({ workload }) => workload.title === object))
    .map(({ isLint: _isLint, ...lintFinding }) => ({
      // The doubts and the fix remain those of the lint.
      ...lintFinding,
      ...createFinding(rolloutStuckRule, lintFinding, { type: 'finished-on-same-node' }),
      predictedBy: [STUCK_LINT],
    }))
}

const BROKEN_BASE = {
  reason: 'its Pods are not ready in the base',
  fix: 'If they are not ready in your cluster either, delete them after the change. A StatefulSet waits for them otherwise.',
}

const UNKNOWN_NODES = {
  reason: 'the nodes that kubefold inferred have no room for its new Pods',
  fix: 'Describe your nodes with cluster.nodes in kubefold.yaml.',
}

/**
 * Whether a `volume-unreachable` finding already says why the Pod is not scheduled. A mere warning about the volume
 * must not hide another obstacle.
 */
const explainsObstacle = ({ severity }: Finding, { cause }: ReturnType<typeof rolloutObstacleOf>): boolean =>
  cause.type === 'unschedulable-pod' && (severity === 'error' || cause.obstacle === 'volume-affinity')

/** @param explained The findings of `volume-unreachable`, which already say why the Pods of their workloads are not scheduled. */
export function stuckRolloutsOf(upgrade: SimulatedUpgrade, explained: readonly Finding[] = []): StuckRollouts {
  const { from, to, unfinishedRollouts, deliveryResult } = upgrade
  const deployed = to.installation?.deployed
  // Without `deployed` no Pods were simulated. A failure other than a timeout is reported as a rejection instead.
  if (!deployed || blockingFailures(upgrade).some(({ cause }) => cause !== 'timeout'))
    return { findings: [], inconclusive: [] }
  const wasBroken = failingObjectsIn(from)
  const isBroken = failingObjectsIn(to)
  const written = new Set(deliveryResult.applied.map(({ manifest }) => titleOf(manifest)))
  const findings = [...schedulingDependentRollouts(upgrade)]
  const inconclusive: InconclusiveRollout[] = []
  for (const track of unfinishedRollouts) {
    const { title, manifest } = track.workload
    if (!written.has(title) || isBroken.has(title)) continue
    const found = rolloutObstacleOf(upgrade, track)
    if (explained.some((finding) => finding.object === title && explainsObstacle(finding, found))) continue
    if (wasBroken.has(title)) inconclusive.push({ manifest, ...BROKEN_BASE })
    else if (deployed.hasInferredNodes && dependsOnNodes(found.cause, track))
      inconclusive.push({ manifest, ...UNKNOWN_NODES })
    else findings.push(stuckRolloutFinding(upgrade, track, found, deployed.hasInferredNodes))
  }
  return { findings, inconclusive }
}
