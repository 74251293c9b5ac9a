/** Lets the monitor of the scenarios follow the run of a Check, and records for each healthy workload when it failed, and how. */
import { isDeleting, keyOf } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import type { Fact } from '../../../cluster/fact.ts'
import { SLICES } from '../../../cluster/traffic/observer/slowest-proxy.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { isNodeUp } from '../../../diagnosis/lookup/cluster-state.ts'
import { collectionOf } from '../../../etcd/store.ts'
import { conditionOf } from '../../../kinds/core/pod/pod-state.ts'
import { type Fault, totalDurationOf } from '../../../search/faults/catalogue.ts'
import { memoize } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { Millis } from '../../../std/time.ts'
import type { RunListener } from '../../checks/run/check-run.ts'
import type { DeployedCluster } from '../../deploy/cluster/deploy.ts'
import { serviceRoutesOf } from '../../deploy/monitor/routes.ts'
import { isRaceWithProxy, type OutageSymptom } from '../../deploy/monitor/symptoms.ts'
import {
  intervene,
  liveReplicas,
  type MonitoredWorkload,
  startMonitor,
  type Track,
  type WorkloadMonitor,
} from '../../deploy/monitor/tracks.ts'
import { deployedWorkloadsOf, nodeOf } from '../../deploy/monitor/workload.ts'
import { TICK } from '../../model/runs/simulated-time.ts'
import { monitoredIn, readyAmong } from '../../rules/scenarios/baseline.ts'
import type { FailureSpan } from './spans.ts'
import type { InjectedFault } from './unavoidable.ts'

export interface RecordedSpan extends FailureSpan {
  /** The first symptom, and the cluster in which it showed. */
  readonly symptom: OutageSymptom
  readonly world: World
}

export interface WorkloadRecord {
  readonly track: Track
  readonly spans: RecordedSpan[]
  /** The UIDs of the Pods that got requests at the last sample, and had yet to listen. */
  starting?: readonly string[]
  /** All containers of a Pod that was created during the run have been seen running. */
  hasRunNewPod?: boolean
}

export interface RunMonitor extends RunListener {
  /** By title, the workloads that were ready at the start. */
  readonly records: ReadonlyMap<string, WorkloadRecord>
  readonly faults: readonly InjectedFault[]
  /** Takes the samples that are due before this time. */
  readonly catchUp: (now: Millis) => void
}

const ASPECTS: Readonly<Record<OutageSymptom['type'], FailureSpan['aspect']>> = {
  'no-replica': 'down',
  stopped: 'stopping',
  'sidecar-stopped': 'stopping',
  'not-listening': 'starting',
  'sidecar-not-started': 'starting',
  hung: 'hung',
  'failed-calls': 'calls',
  'dependency-down': 'calls',
}

const healthyWorkloadsOf = memoize((deployed: DeployedCluster): readonly MonitoredWorkload[] => {
  const { world, applied } = deployed
  return readyAmong(world, deployedWorkloadsOf(applied)).map((workload) =>
    monitoredIn(deployed, world, { workload, routes: serviceRoutesOf(world, workload) }),
  )
})

export const unscheduledPodOf = ({ pods }: Track): Pod | undefined =>
  pods.find((pod) => conditionOf(pod, 'PodScheduled')?.reason === 'Unschedulable')

/** The share of the Pods that get requests and do not answer. */
function shareOf(world: World, track: Track, symptoms: readonly OutageSymptom[]): number {
  const failing = new Set(symptoms.flatMap((symptom) => ('backend' in symptom ? symptom.backend.uid : [])))
  const others = liveReplicas(world, track).filter(({ metadata }) => !failing.has(metadata.uid))
  return failing.size === 0 ? 1 : failing.size / (failing.size + others.length)
}

/** A Pod that is deleted before it has listened did not stop too early. */
const aspectOf = (symptom: OutageSymptom, { starting = [] }: WorkloadRecord): FailureSpan['aspect'] =>
  symptom.type === 'stopped' && starting.includes(symptom.backend.uid) ? 'starting' : ASPECTS[symptom.type]

function recordWait(span: FailureSpan, track: Track, now: Millis): void {
  if (unscheduledPodOf(track)) span.wait = { from: span.wait?.from ?? now }
  else if (span.wait) span.wait.until ??= now
}

const runsNewPod = ({ pods, initialPods }: Track): boolean =>
  pods.some(
    ({ metadata, status }) =>
      status?.containerStatuses?.every(({ state }) => state?.running) &&
      initialPods.every((old) => old.metadata.uid !== metadata.uid),
  )

function recordSpans(record: WorkloadRecord, world: World): void {
  const { track, spans } = record
  record.hasRunNewPod ||= track.uids.size > track.initialPods.length && runsNewPod(track)
  const current = groupBy(track.symptoms ?? [], (symptom) => aspectOf(symptom, record))
  record.starting = (current.get('starting') ?? []).flatMap((one) => ('backend' in one ? one.backend.uid : []))
  for (const span of spans) if (!current.has(span.aspect)) span.until ??= world.now
  for (const [aspect, symptoms] of current) {
    const ongoing = spans.find((one) => one.aspect === aspect && one.until === undefined)
    const span: RecordedSpan = ongoing ?? {
      aspect: aspect as RecordedSpan['aspect'],
      from: world.now,
      share: 0,
      isRace: true,
      symptom: symptoms[0]!,
      world,
    }
    if (!ongoing) spans.push(span)
    span.share = Math.max(span.share, shareOf(world, track, symptoms))
    span.isRace &&= symptoms.every(isRaceWithProxy)
    if (aspect === 'down') recordWait(span, track, world.now)
  }
}

/** Whether the workload cannot serve again while the fault lasts, as opposed to having a container that is about to. */
function isHeldBy({ fault, target }: Fault, track: Track, world: World): boolean {
  if (fault === 'NodeDrain') return unscheduledPodOf(track) !== undefined
  const running = track.pods.filter(
    (pod) => pod.status?.phase === 'Running' && !isDeleting(pod) && isNodeUp(world, nodeOf(pod)),
  )
  if (fault !== 'ContainerHang') return fault === 'DnsOutage' || running.length === 0
  const hung = running.find((pod) => keyOf(pod) === target)
  return hung?.status?.containerStatuses?.every(({ restartCount }) => restartCount === 0) ?? false
}

const hasChanged = (before: World, after: World, resource: string): boolean =>
  collectionOf(storeOf(before), resource).objects !== collectionOf(storeOf(after), resource).objects

/** Probes and traffic change a machine all the time, but what they lead to shows in a Pod. */
const mayChangeSymptoms = (before: World, after: World, { type }: Fact): boolean =>
  before.faults !== after.faults ||
  (before.machines !== after.machines && !type.startsWith('probe/') && !type.startsWith('traffic/')) ||
  (storeOf(before) !== storeOf(after) && (hasChanged(before, after, 'pods') || hasChanged(before, after, SLICES)))

/** Without a route, as behind a headless Service, the monitor does not see the requests that a stopping Pod loses. */
const mayFailCallers = ({ symptoms = [], routes, pods }: Track): boolean =>
  symptoms.length > 0 || (routes.length === 0 && pods.some(isDeleting))

/** Follows the calls between workloads only while one of them is in trouble. Those to a sidecar are always followed. */
function sample(monitor: WorkloadMonitor, world: World): void {
  const isQuiet = (): boolean => !monitor.tracks.some(mayFailCallers)
  const wasQuiet = isQuiet()
  for (const track of monitor.tracks) track.skipsCalls = wasQuiet && track.workload.spec.containers.length === 1
  intervene(monitor, world)
  if (wasQuiet && !isQuiet()) sample(monitor, world)
}

/**
 * Like a scenario, it samples at the end of each tick in which something has changed, and whenever a proxy catches up.
 * It watches every Deployment, StatefulSet and DaemonSet that was ready at the start, whether or not it gets requests.
 * One is harmed if it has no replica left, if its Service sends requests to a Pod that does not answer, or if its
 * requests fail because a workload that it calls is down.
 */
export function monitorRun(deployed: DeployedCluster): RunMonitor {
  const monitor = startMonitor(deployed.world, healthyWorkloadsOf(deployed))
  const tracks = monitor.tracks.filter(({ pods }) => pods.length > 0)
  const records = new Map(tracks.map((track): [string, WorkloadRecord] => [track.workload.title, { track, spans: [] }]))
  const faults: InjectedFault[] = []
  let latest = deployed.world
  let due = Infinity
  const catchUp = (now: Millis): void => {
    while (due < now) {
      sample(monitor, { ...latest, now: due })
      for (const record of records.values()) recordSpans(record, monitor.world)
      due = Math.min(...[monitor.kubeProxy, monitor.ingressController].map((one) => one?.pending[0]?.due ?? Infinity))
    }
  }
  return {
    records,
    faults,
    catchUp,
    onFact(before, after, fact) {
      catchUp(after.now)
      latest = after
      if (due > after.now + TICK && mayChangeSymptoms(before, after, fact)) due = after.now + TICK
    },
    onStep(step, at) {
      if (!('fault' in step)) return
      catchUp(at)
      const isHit = (pod: Pod): boolean => keyOf(pod) === step.target || nodeOf(pod) === step.target
      const workloads = tracks.filter(({ pods }) => pods.some(isHit)).map(({ workload }) => workload.title)
      faults.push({ kind: step.fault, at, duration: totalDurationOf(step), hitsAll: Boolean(step.all), workloads })
    },
    onRecovery(fault, now) {
      if (fault.duration === 0) return
      catchUp(now)
      for (const { track, spans } of records.values())
        for (const span of spans)
          if (span.until === undefined && isHeldBy(fault, track, latest)) span.endedBy = fault.fault
    },
  }
}
