/**
 * The `node-upgrade` scenario: it replaces every node with a surge of one, and judges each drain of that upgrade. Unlike in `drain`, a
 * drain begins with what the previous one has left, and no node returns.
 */

import { isDeleting, keyOf } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { AUTOSCALE_DEFAULTS, type NodeUpgrade } from '../../../cluster/node-pools/state.ts'
import { isUpgrading, UPGRADE_TIMEOUT } from '../../../cluster/node-pools/upgrade.ts'
import { act } from '../../../cluster/run.ts'
import type { World } from '../../../cluster/world.ts'
import type { Domain } from '../../../diagnosis/outages/outage.ts'
import { ALL_NODES, replaceableNodes } from '../../../search/faults/node-sets.ts'
import { formatDuration } from '../../../std/duration.ts'
import { getSorted } from '../../../std/sorted.ts'
import {
  intervene,
  isRecovered,
  runMonitored,
  runToCompletion,
  startMonitor,
  type Track,
  type WorkloadMonitor,
} from '../../deploy/monitor/tracks.ts'
import { isReadyReplica, nodeOf } from '../../deploy/monitor/workload.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { type Experiment, judgeAvailability, stallProblem } from './availability.ts'
import { BLOCKED_BY_OTHER_WORKLOAD, blockedProblems } from './drain.ts'
import {
  type LocatedCause,
  type Observation,
  type ObservedProblem,
  type Progress,
  type ScenarioBaseline,
  type ScenarioRun,
  subjectsWithoutDaemonSets,
} from './experiment.ts'
import { locateCause } from './locate.ts'

/** The drain of one node. */
interface UpgradeStage {
  /** The node that is drained, as a failure domain. */
  readonly domain: Domain
  /** The cluster, and the Pods of each workload, when the node was cordoned. */
  readonly world: World
  readonly pods: ReadonlyMap<Track, readonly Pod[]>
  /** The workloads whose Pods did not leave. */
  readonly blocked: Map<Track, readonly ObservedProblem[]>
}

function beginStage({ world, tracks }: WorkloadMonitor, { node, surge }: NodeUpgrade): UpgradeStage {
  for (const { pods, entries } of tracks)
    if (pods.some((pod) => nodeOf(pod) === node))
      entries.push({ at: world.now, text: `${surge} is Ready, so ${node} is drained` })
  const pods = new Map(tracks.map((track) => [track, track.pods.filter((pod) => !isDeleting(pod))]))
  return { domain: { type: 'node', name: node, nodes: [node] }, world, pods, blocked: new Map() }
}

/**
 * Records the problems of each workload that still has Pods on the node whose drain has failed. It passes on the whole
 * track, with the Pods from the start of the upgrade, because a PodDisruptionBudget may be waiting for the replacement
 * of a Pod from an earlier node.
 */
function recordBlocked(experiment: Experiment, stage: UpgradeStage, { node, refusals }: NodeUpgrade): void {
  for (const track of experiment.monitor.tracks) {
    const pods = track.pods.filter((pod) => nodeOf(pod) === node)
    if (pods.length === 0) continue
    const refusal = { at: stage.world.now, message: getSorted(refusals, keyOf(pods[0]!)) }
    stage.blocked.set(track, blockedProblems(experiment, track, stage.domain, pods, refusal))
  }
}

/**
 * Runs the upgrade and returns its drains. After a blocked drain it goes on with the next node, to test the other
 * workloads too.
 */
function runUpgrade(experiment: Experiment, onProgress: Progress): readonly UpgradeStage[] {
  const { monitor } = experiment
  const stages: UpgradeStage[] = []
  const request = (nodes: readonly string[]): void =>
    intervene(monitor, act(monitor.world, { type: 'nodeUpgrade/requested', nodes }))
  request(replaceableNodes(monitor.world, ALL_NODES))
  for (let upgrade = monitor.world.nodeUpgrade; upgrade; upgrade = monitor.world.nodeUpgrade) {
    const { node, phase, failure, remaining } = upgrade
    if (failure) {
      // Only a blocked drain says something about the workloads. Any other failure skips the scenario.
      if (phase !== 'draining') break
      recordBlocked(experiment, stages.at(-1)!, upgrade)
      request(remaining)
      continue
    }
    if (phase === 'draining' && stages.at(-1)?.domain.name !== node) {
      onProgress(`node-upgrade ${node}`)
      stages.push(beginStage(monitor, upgrade))
    }
    runMonitored(
      monitor,
      monitor.world.now + UPGRADE_TIMEOUT,
      () => !isUpgrading(monitor.world) || monitor.world.nodeUpgrade!.phase !== phase,
    )
  }
  return stages
}

/** Why the drain of a stage left no replica. `stall` is set if the workload never recovers. */
function noReplicaCause(
  baseline: ScenarioBaseline,
  track: Track,
  stage: UpgradeStage,
  stall: LocatedCause | undefined,
): LocatedCause | undefined {
  const { world, domain } = stage
  const pods = stage.pods.get(track)!
  const ready = pods.filter(isReadyReplica)
  const evictsAllReadyPods = ready.length > 0 && ready.every((pod) => nodeOf(pod) === domain.name)
  if (!evictsAllReadyPods) return stall
  const moments = { baseline: { ...baseline, world }, monitor: stage }
  const drained = { ...track, initialPods: pods }
  // If the other replicas are on other nodes and start later, the drain only came too soon for them.
  return (
    locateCause(moments, drained, { type: 'down-with-domain', domain }) ??
    stall ??
    locateCause(moments, drained, { type: 'down-after-evictions' })
  )
}

/** The record of a workload, with only the outages that began in a stage and the entries that explain them. */
function trackDuring(track: Track, stage: UpgradeStage, next: UpgradeStage | undefined): Track {
  const from = stage.world.now
  const until = next?.world.now ?? Number.POSITIVE_INFINITY
  // Of the earlier entries, only those about replacements that are still starting explain an outage.
  const starting = stage.pods.get(track)!.flatMap((pod) => (isReadyReplica(pod) ? [] : pod.metadata.uid))
  return {
    ...track,
    outages: track.outages.filter((outage) => outage.from >= from && outage.from < until),
    entries: track.entries.filter(({ at, pod = '' }) => at >= from || starting.includes(pod)),
  }
}

/** One observation for each stage. Whether the upgrade finishes is the same in all of them. */
function judgeUpgrade(experiment: Experiment, track: Track, stages: readonly UpgradeStage[]): readonly Observation[] {
  const { baseline, monitor } = experiment
  const stall = isRecovered(monitor, track) ? undefined : locateCause(experiment, track, { type: 'not-replaced' })
  const blocked = stages.flatMap((stage) => stage.blocked.get(track) ?? [])
  // A blocked drain already names the reason why replicas are missing.
  const stuck =
    stall && blocked.length === 0
      ? [stallProblem(experiment, track, stall, 'the upgrade has ended, but replicas are still missing')]
      : blocked
  const isBlockedByOthers = stuck.length === 0 && stages.some((stage) => stage.blocked.has(track))
  const outcome = isBlockedByOthers ? BLOCKED_BY_OTHER_WORKLOAD : { finishes: stuck.length === 0 }
  return stages.map((stage, index) => {
    const verdict = judgeAvailability(experiment, trackDuring(track, stage, stages[index + 1]), {
      whyNoReplica: () => noReplicaCause(baseline, track, stage, stall),
    })
    return { ...verdict, ...outcome, problems: [...stuck, ...verdict.problems] }
  })
}

export function nodeUpgrade(baseline: ScenarioBaseline, onProgress: Progress): ScenarioRun {
  const monitor = startMonitor(baseline.world, subjectsWithoutDaemonSets(baseline))
  const experiment = { baseline, monitor, trigger: 'a node upgrade starts, with a surge of one node' }
  const stages = runUpgrade(experiment, onProgress)
  const reason = monitor.world.nodeUpgrade?.failure
  if (reason)
    return { skipped: reason, gap: { reason, remedy: 'look for an admission policy or a webhook that rejects Nodes' } }
  runToCompletion(monitor, baseline.stallTimeout, (track) => isRecovered(monitor, track))
  return monitor.tracks.flatMap((track) => judgeUpgrade(experiment, track, stages))
}

export const nodeUpgradeAssumption = (place: Place): Assumption => ({
  topic: 'nodes',
  subject: 'Node upgrade',
  message: `It replaces one node at a time, keeps a replica of CoreDNS ready, and gives up on a drain after ${formatDuration(UPGRADE_TIMEOUT)}. A new node takes ${formatDuration(AUTOSCALE_DEFAULTS.startup)} to start, unless its pool sets autoscale.startup.`,
  place,
})
