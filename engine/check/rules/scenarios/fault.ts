/**
 * The scenarios that are named after a fault, such as `PodDeletion`. Each injects its fault into one target at a time.
 *
 * A fault with a duration lasts two minutes. A controller's fault comes with a rollout, and `RegistryOutage` with a container crash. A
 * partition, `NetworkDelay` and `DnsOutage` count only if Pods or their calls fail. `ContainerHang` also fails if the hung Pod stays Ready
 * or is the only replica, and `DnsOutage` if a probe restarts a container. A fault without a target is skipped.
 */

import { keyOf } from '../../../api/object.ts'
import { podsByWorkload } from '../../../cluster/pod-workloads.ts'
import { act } from '../../../cluster/run.ts'
import type { World } from '../../../cluster/world.ts'
import type { WorkloadSymptom } from '../../../diagnosis/outages/explain.ts'
import {
  coincidesWithRollout,
  type Fault,
  faultOnTarget,
  injectionFacts,
  scheduleRecovery,
  targetsOf,
  targetTypeOf,
  totalDurationOf,
} from '../../../search/faults/catalogue.ts'
import { ALL_REGISTRIES } from '../../../search/faults/fault.ts'
import { faultDetailsText } from '../../../search/faults/fault-text.ts'
import { type FaultKind, hasDuration } from '../../../search/faults/kinds.ts'
import { unique } from '../../../std/lists.ts'
import { type Millis, minutes } from '../../../std/time.ts'
import { abridged, timelineSinceStart } from '../../deploy/monitor/timeline.ts'
import {
  intervene,
  isRecovered,
  runMonitored,
  runToCompletion,
  startMonitor,
  type Track,
} from '../../deploy/monitor/tracks.ts'
import { durationText, TICK } from '../../model/runs/simulated-time.ts'
import { type Experiment, judgeAvailability } from './availability.ts'
import { nodeDomains } from './domains.ts'
import { drain } from './drain.ts'
import {
  type Observation,
  type ObservedProblem,
  type Progress,
  type ScenarioBaseline,
  type ScenarioRun,
  subjectsWithoutDaemonSets,
} from './experiment.ts'
import { locateCause } from './locate.ts'
import { reportMissingReplicas, webhookProblems } from './loss.ts'
import { nodeUpgrade } from './node-upgrade.ts'
import { rollOutIn } from './rollout.ts'

/** Long enough for a node to be marked NotReady, and too short for its Pods to be evicted. */
const DURATION = minutes(2)

/** The EndpointSlice controller is no target: without it every rollout loses requests, whatever the manifests say. */
const CONTROLLERS_BY_KIND: Readonly<Record<string, readonly string[]>> = {
  Deployment: ['deployment-controller', 'replicaset-controller'],
  StatefulSet: ['statefulset-controller'],
  DaemonSet: ['daemon-set-controller'],
}

/**
 * Selects the targets of a fault that matter to the workloads. For a fault that hits Pods, `targets` is ignored, and
 * the first Pod of each workload other than a DaemonSet is chosen.
 */
export function relevantTargets(
  baseline: ScenarioBaseline,
  kind: FaultKind,
  targets: readonly string[],
): readonly string[] {
  const nodes = nodeDomains(baseline).map(({ name }) => name)
  switch (targetTypeOf(kind)) {
    case 'node':
    case 'worker node':
    case 'cloud instance':
      return targets.filter((target) => nodes.includes(target))
    case 'pair of nodes':
      // One pair for each node is enough. A pair is written as `node-1 node-2`.
      return unique(nodes.flatMap((node) => targets.find((pair) => pair.split(' ').includes(node)) ?? []))
    case 'Pod or node':
    case 'Pod': {
      const pods = podsByWorkload(baseline.world)
      return subjectsWithoutDaemonSets(baseline).flatMap(
        ({ workload }) => pods.get(workload.title)?.slice(0, 1).map(keyOf) ?? [],
      )
    }
    case 'controller': {
      const owners = baseline.subjects.flatMap(({ workload }) => CONTROLLERS_BY_KIND[workload.kind] ?? [])
      return targets.filter((target) => owners.includes(target) || target === 'kube-scheduler')
    }
    default:
      return targets
  }
}

const withFault = (world: World, fault: Fault): World =>
  scheduleRecovery(injectionFacts(world, fault).reduce(act, world), fault)

const faultText = (fault: Fault): string => `${fault.fault} ${faultDetailsText(fault, durationText)}`

/** The run of one fault in the steady state. */
interface FaultExperiment extends Experiment {
  readonly fault: Fault
  /** The fault that lasts: `fault` itself, or an outage during which it happens. */
  readonly lastingFault: FaultKind
  readonly endsAt: Millis
  /** The cluster one tick before that. */
  readonly worldBeforeEnd: World
}

function simulateFault(baseline: ScenarioBaseline, fault: Fault, outage: Fault | undefined): FaultExperiment {
  const faults = outage ? [outage, fault] : [fault]
  const monitor = startMonitor(baseline.world, subjectsWithoutDaemonSets(baseline))
  intervene(monitor, faults.reduce(withFault, baseline.world))
  // The cluster needs time to notice a fault that has no duration, too.
  const endsAt = monitor.startedAt + Math.max(DURATION, totalDurationOf(fault))
  runMonitored(monitor, endsAt - TICK)
  const worldBeforeEnd = monitor.world
  runMonitored(monitor, endsAt)
  runToCompletion(monitor, baseline.stallTimeout, (track) => isRecovered(monitor, track))
  const trigger = faults.map(faultText).join(', and ')
  return { baseline, monitor, trigger, fault, lastingFault: (outage ?? fault).fault, endsAt, worldBeforeEnd }
}

const isOwnPod = ({ initialPods }: Track, target: string): boolean => initialPods.some((pod) => keyOf(pod) === target)

/** How a fault left no replica. Its target is a Pod or a node. */
function noReplicaSymptom({ fault, target }: Fault, track: Track): WorkloadSymptom {
  if (fault === 'DnsOutage') return { type: 'down-without-dns' }
  if (isOwnPod(track, target)) return { type: 'down-with-pod' }
  return { type: 'down-with-domain', domain: { type: 'node', name: target, nodes: [target] } }
}

/** What may have kept a Pod broken for as long as the fault lasted. Undefined if the Pod that was hit belongs to another workload. */
function lastingSymptom(
  { lastingFault, fault: { target: pod } }: FaultExperiment,
  track: Track,
): WorkloadSymptom | undefined {
  if (lastingFault === 'DnsOutage') return { type: 'restarted-without-dns' }
  if (!isOwnPod(track, pod)) return undefined
  if (lastingFault === 'RegistryOutage') return { type: 'crashed-without-registry', pod }
  if (lastingFault !== 'ContainerHang') return undefined
  const [port] = track.outages
    .flatMap(({ symptoms }) => symptoms)
    .flatMap((symptom) => (symptom.type === 'hung' ? symptom.backend.port : []))
  return { type: 'hung', pod, port, receivesRequests: track.routes.length > 0 }
}

function lastingProblem(experiment: FaultExperiment, track: Track): ObservedProblem | undefined {
  const { baseline, monitor, trigger, endsAt, worldBeforeEnd } = experiment
  const symptom = lastingSymptom(experiment, track)
  const found = symptom && locateCause({ baseline, monitor: { world: worldBeforeEnd } }, track, symptom)
  if (!found) return undefined
  const during = abridged(track.entries.filter(({ at }) => at < endsAt))
  return {
    ...found,
    timeline: timelineSinceStart(monitor, trigger, [...during, { at: endsAt, text: 'the fault ends' }]),
  }
}

function judgeFault(experiment: FaultExperiment, track: Track): Observation {
  const lasting = lastingProblem(experiment, track)
  // A preStop hook prevents the failed requests of a deletion, and a probe ends those of a hang. Other faults always cost some.
  const areFailuresAvoidable = experiment.fault.fault === 'PodDeletion' || lasting?.cause.type === 'undetected-hang'
  const verdict = judgeAvailability(experiment, track, {
    whyNoReplica: () => locateCause(experiment, track, noReplicaSymptom(experiment.fault, track)),
    isInvoluntary: !areFailuresAvoidable,
  })
  const finishes = isRecovered(experiment.monitor, track)
  const problems = [...verdict.problems, ...(finishes ? [] : webhookProblems(experiment, track))]
  if (lasting) problems.push(lasting)
  const isExplained = finishes || problems.length > 0
  return { ...verdict, problems, finishes, ...(!isExplained && reportMissingReplicas(experiment, track)) }
}

/** @param outage A second fault, during which `fault` happens. */
function injectIntoSteadyState(baseline: ScenarioBaseline, fault: Fault, outage?: Fault): readonly Observation[] {
  const experiment = simulateFault(baseline, fault, outage)
  return experiment.monitor.tracks.map((track) => judgeFault(experiment, track))
}

/**
 * An idle cluster does not need its control plane or its cloud provider, so their faults coincide with a rollout. These
 * scenarios are skipped unless the simulated cluster has such a component as a target.
 */
const injectIntoRollout = (baseline: ScenarioBaseline, fault: Fault): readonly Observation[] =>
  rollOutIn(baseline, withFault(baseline.world, fault), `${faultText(fault)}, and kubectl rollout restart`)

/** Running containers do not need their registry, so those of one Pod at a time are killed during its outage. */
function registryOutageScenario(baseline: ScenarioBaseline, onProgress: Progress): ScenarioRun {
  const outage: Fault = { fault: 'RegistryOutage', target: ALL_REGISTRIES, duration: DURATION }
  return relevantTargets(baseline, 'ContainerCrash', []).flatMap((target) => {
    onProgress(`RegistryOutage ${target}`)
    return injectIntoSteadyState(baseline, { fault: 'ContainerCrash', target, duration: 0 }, outage)
  })
}

export function faultScenario(kind: FaultKind, baseline: ScenarioBaseline, onProgress: Progress): ScenarioRun {
  if (kind === 'NodeDrain') return drain(baseline, onProgress)
  if (kind === 'RegistryOutage') return registryOutageScenario(baseline, onProgress)
  if (kind === 'NodeUpgrade') return nodeUpgrade(baseline, onProgress)
  const type = targetTypeOf(kind)
  const targets = targetsOf(baseline.world, kind)
  if (targets.length === 0) {
    const reason = `the cluster has no ${type}`
    const remedy =
      type === 'pair of nodes'
        ? 'use --nodes, or cluster.nodes in kubefold.yaml'
        : 'inject the fault in a Check whose spec.cluster has one'
    return { skipped: `${reason}; ${remedy}`, gap: { reason, remedy } }
  }
  const inject = coincidesWithRollout(kind) ? injectIntoRollout : injectIntoSteadyState
  const relevant = relevantTargets(baseline, kind, targets)
  if (kind === 'SpotReclaim' && relevant.length === 0) return { skipped: 'no workload runs on a spot node' }
  return relevant.flatMap((target) => {
    onProgress(`${kind} ${target}`)
    return inject(
      baseline,
      faultOnTarget(baseline.world, { fault: kind, duration: hasDuration(kind) ? DURATION : 0 }, target),
    )
  })
}
