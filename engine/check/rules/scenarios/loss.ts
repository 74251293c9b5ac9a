/** The `node-loss` and `zone-loss` scenarios: the simulated nodes of one failure domain lose power and do not return. */

import { act } from '../../../cluster/run.ts'
import { clusterNodes, isReachableFrom, mountedClaimsOf } from '../../../diagnosis/lookup/cluster-state.ts'
import { desiredReplicas } from '../../../diagnosis/lookup/stored-workload.ts'
import type { Domain } from '../../../diagnosis/outages/outage.ts'
import { injectionFacts } from '../../../search/faults/catalogue.ts'
import { weakCache } from '../../../std/cache.ts'
import { minutes } from '../../../std/time.ts'
import {
  intervene,
  isRecovered,
  liveReplicas,
  runMonitored,
  startMonitor,
  type Track,
  type WorkloadMonitor,
} from '../../deploy/monitor/tracks.ts'
import { nodeOf } from '../../deploy/monitor/workload.ts'
import { describeDisruptionCause } from '../../findings/scenarios/disruption-cause.ts'
import type { Gap } from '../../model/findings/finding.ts'
import { type Experiment, judgeAvailability, stallProblem } from './availability.ts'
import { allZones, nodeDomains, zoneDomains } from './domains.ts'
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

const ONE_NODE: Gap = {
  reason: 'the cluster has only one node',
  remedy: 'use --nodes, or cluster.nodes in kubefold.yaml',
}
const ONE_ZONE: Gap = {
  reason: 'the cluster has only one zone',
  remedy: 'list more in cluster.nodes[].zones in kubefold.yaml',
}

/** The node is marked NotReady after 50 s, and its Pods are evicted 5 minutes later. A volume is force-detached after 6 more. */
const TIME_TO_REPLACE = minutes(5)

const hadPodInDomain = ({ initialPods }: Track, { nodes }: Domain): boolean =>
  initialPods.some((pod) => nodes.includes(nodeOf(pod)))

/**
 * Kubernetes does not replace a StatefulSet's Pod until it knows that the old one has stopped. Nothing deletes the Node
 * object and no autoscaler adds a node, so the scenario does not judge whether a StatefulSet recovers.
 */
const waitsForNode = (track: Track, domain: Domain): boolean =>
  track.workload.kind === 'StatefulSet' && hadPodInDomain(track, domain)

/** Whether a Pod has a volume that no node outside the domain can reach. */
function losesVolume({ world }: ScenarioBaseline, { initialPods }: Track, { nodes }: Domain): boolean {
  const remaining = clusterNodes(world).filter(({ metadata }) => !nodes.includes(metadata.name))
  return initialPods
    .flatMap((pod) => mountedClaimsOf(world, pod))
    .some((mount) => !remaining.some((node) => isReachableFrom(mount, node)))
}

/** A replacement that is Pending because its volume is lost. More nodes would not help, so it is reported on inferred nodes too. */
function lostVolumeProblems(experiment: Experiment, track: Track, domain: Domain): readonly ObservedProblem[] {
  if (!losesVolume(experiment.baseline, track, domain)) return []
  const { cause, ...location } = locateCause(experiment, track, { type: 'not-replaced' })
  if (cause.type !== 'unschedulable-pod' || cause.obstacle !== 'volume-affinity') return []
  const degraded: LocatedCause = { cause: { ...cause, inferredNodes: undefined, isOnlyDegraded: true }, ...location }
  return [stallProblem(experiment, track, degraded, `its volume is lost with the ${domain.type}`)]
}

/** Replacements that a webhook keeps out. It is reported beside the outage, because it is the reason why the outage lasts. */
export function webhookProblems(experiment: Experiment, track: Track): readonly ObservedProblem[] {
  const found = locateCause(experiment, track, { type: 'not-replaced' })
  return found.cause.type === 'webhook-unavailable'
    ? [stallProblem(experiment, track, found, 'replicas are still missing')]
    : []
}

function judgeDomainLoss(experiment: Experiment, track: Track, domain: Domain): Observation {
  const { baseline, monitor } = experiment
  const whyNoReplica = () => locateCause(experiment, track, { type: 'down-with-domain', domain })
  const verdict = judgeAvailability(experiment, track, { whyNoReplica, isInvoluntary: true })
  if (waitsForNode(track, domain)) {
    const note = losesVolume(baseline, track, domain)
      ? `its Pod cannot run until the ${domain.type} of its volume returns`
      : 'its Pod is replaced only when the node returns or is deleted'
    return { note, ...verdict, finishes: undefined }
  }
  if (isRecovered(monitor, track)) return { ...verdict, finishes: true }
  // The workload lost no Pod itself, so its failure to recover is not judged.
  if (!hadPodInDomain(track, domain)) return { ...verdict, finishes: undefined }
  const problems = [
    ...verdict.problems,
    ...lostVolumeProblems(experiment, track, domain),
    ...webhookProblems(experiment, track),
  ]
  if (problems.length > 0) return { ...verdict, problems, finishes: false }
  return { ...verdict, finishes: false, ...reportMissingReplicas(experiment, track) }
}

/**
 * Running with fewer replicas until the node returns is only a warning. If kubefold guessed the nodes, a Pending
 * replacement is only a note.
 */
export function reportMissingReplicas(experiment: Experiment, track: Track): Partial<Observation> {
  const { baseline, monitor } = experiment
  const { world } = monitor
  const { cause, ...location } = locateCause(experiment, track, { type: 'not-replaced' })
  // A real quota controller releases the share of a Pod on a lost node at its next resync, which is not modelled.
  if (cause.type === 'quota-exceeded')
    return { finishes: undefined, note: 'the replacement waits for the ResourceQuota to be recounted' }
  if (baseline.hasInferredNodes && cause.type === 'unschedulable-pod')
    return { problems: [], note: describeDisruptionCause(cause).summary }
  const state = `${liveReplicas(world, track).length} of ${desiredReplicas(world, track.workload)} replicas are ready`
  const degraded: LocatedCause = { cause: { ...cause, isOnlyDegraded: true }, ...location }
  return { problems: [stallProblem(experiment, track, degraded, state)] }
}

function simulateDomainLoss(baseline: ScenarioBaseline, domain: Domain): WorkloadMonitor {
  const monitor = startMonitor(baseline.world, subjectsWithoutDaemonSets(baseline))
  const crashes = domain.nodes.flatMap((target) =>
    injectionFacts(baseline.world, { fault: 'NodeCrash', target, duration: 0 }),
  )
  intervene(monitor, crashes.reduce(act, baseline.world))
  const isSettled = (track: Track): boolean =>
    waitsForNode(track, domain) ? liveReplicas(monitor.world, track).length > 0 : isRecovered(monitor, track)
  runMonitored(monitor, monitor.startedAt + TIME_TO_REPLACE + baseline.stallTimeout, () =>
    monitor.tracks.every(isSettled),
  )
  return monitor
}

/** A zone with one node fails as that node does, so both scenarios can share the simulation. */
const simulations = weakCache<ScenarioBaseline, Map<string, WorkloadMonitor>>()

function runDomainLoss(baseline: ScenarioBaseline, domain: Domain, onProgress: Progress): readonly Observation[] {
  onProgress(`${domain.type}-loss ${domain.name}`)
  const cached = simulations.get(baseline) ?? new Map<string, WorkloadMonitor>()
  const monitor = cached.get(domain.nodes.join()) ?? simulateDomainLoss(baseline, domain)
  simulations.set(baseline, cached.set(domain.nodes.join(), monitor))
  const trigger =
    domain.type === 'node' ? `${domain.name} fails` : `zone ${domain.name} fails (${domain.nodes.join(', ')})`
  return monitor.tracks.map((track) => judgeDomainLoss({ baseline, monitor, trigger }, track, domain))
}

export function nodeLoss(baseline: ScenarioBaseline, onProgress: Progress): ScenarioRun {
  if (clusterNodes(baseline.world).length < 2) return { skipped: ONE_NODE.reason, gap: ONE_NODE }
  return nodeDomains(baseline).flatMap((domain) => runDomainLoss(baseline, domain, onProgress))
}

export function zoneLoss(baseline: ScenarioBaseline, onProgress: Progress): ScenarioRun {
  if (allZones(baseline).length < 2) return { skipped: `${ONE_ZONE.reason}; ${ONE_ZONE.remedy}`, gap: ONE_ZONE }
  return zoneDomains(baseline).flatMap((domain) => runDomainLoss(baseline, domain, onProgress))
}
