/** Watches the shop during a trial with the monitor of the checker's scenarios, and turns its record into a timeline. */

import type { Pod } from '../../../engine/api/types.generated.ts'
import { serviceRoutesOf } from '../../../engine/check/deploy/monitor/routes.ts'
import {
  isRecovered,
  runMonitored,
  runToCompletion,
  startMonitor,
  type Track,
  type WorkloadMonitor,
} from '../../../engine/check/deploy/monitor/tracks.ts'
import { type DeployedWorkload, deployedWorkloadsOf, nodeOf } from '../../../engine/check/deploy/monitor/workload.ts'
import { readManifests } from '../../../engine/check/load/files/read-manifests.ts'
import { builtInKindOf } from '../../../engine/check/model/objects/identity.ts'
import { TICK } from '../../../engine/check/model/runs/simulated-time.ts'
import { ownerTitle } from '../../../engine/cluster/pod-workloads.ts'
import { storeOf, type World } from '../../../engine/cluster/world.ts'
import { listObjects } from '../../../engine/etcd/store.ts'
import { byTime } from '../../../engine/search/plan.ts'
import { type Millis, seconds } from '../../../engine/std/time.ts'
import type { MessageValues, StepKey } from '../messages.ts'
import { type Moment, momentsBetween, type Recorded } from '../replay/recording.ts'
import type { TrialFailure, TrialStep } from '../result.ts'
import { PATIENCE, podsBehind, type ShopService, waitForShop, whyClosed } from './shop.ts'

export interface ShopWatch {
  readonly monitor: WorkloadMonitor
  readonly tracks: Readonly<Record<ShopService, readonly Track[]>>
  /** Every Pod that the shop has had, by uid. */
  readonly pods: ReadonlyMap<string, Pod>
  /** What the trial has done and seen. Times are those of the cluster. */
  readonly notes: TrialStep[]
  /** Every world that the monitor has observed. */
  readonly moments: Moment[]
}

const WORKLOAD_RESOURCES = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps', 'replicasets.apps']
const MAX_POD_STEPS = 5

export function workloadsBehind(world: World, service: ShopService): readonly DeployedWorkload[] {
  const owners = new Set(podsBehind(world, service).map((pod) => ownerTitle(world, pod)))
  const stored = WORKLOAD_RESOURCES.flatMap((resource) => listObjects(storeOf(world), resource, 'default'))
  const applied = stored.map((object) => {
    const manifest = readManifests(JSON.stringify(object), 'stored.json').manifests[0]!
    return { manifest, object, served: builtInKindOf(manifest)! }
  })
  return deployedWorkloadsOf(applied).filter(({ title }) => owners.has(title))
}

/** Sampling the requests to `web` is costly. A trial that sends traffic of its own, and does not ask for `webOutage`, can do without. */
export function watchShop(world: World, { samplesRequests = true } = {}): ShopWatch {
  const web = workloadsBehind(world, 'web').map((workload) => ({
    workload,
    routes: serviceRoutesOf(world, workload).filter(
      ({ service, port }) => service.metadata.name === 'web' && port.port === 80,
    ),
  }))
  const db = workloadsBehind(world, 'db').map((workload) => ({ workload, routes: [] }))
  const started = startMonitor(world, [...web, ...db])
  // A route through an Ingress adds moments at which the monitor observes, so the routes are dropped only after its start.
  const monitor: WorkloadMonitor = samplesRequests
    ? started
    : { ...started, tracks: started.tracks.map((track) => ({ ...track, routes: [] })) }
  const pods = new Map<string, Pod>()
  const moments: Moment[] = []
  monitor.onObserve = (observed) => {
    moments.push({ world: observed, proxyCache: monitor.kubeProxy.cache })
    for (const pod of monitor.tracks.flatMap((track) => track.pods)) pods.set(pod.metadata.uid, pod)
  }
  monitor.onObserve(world)
  const tracks = { web: monitor.tracks.slice(0, web.length), db: monitor.tracks.slice(web.length) }
  return { monitor, tracks, pods, notes: [], moments }
}

export function noteStep({ monitor, notes }: ShopWatch, says: StepKey, values: MessageValues = {}): void {
  notes.push({ at: monitor.world.now, says, values })
}

export function waitForRecovery({ monitor }: ShopWatch): void {
  runMonitored(monitor, monitor.world.now + seconds(2))
  runToCompletion(monitor, PATIENCE, (track) => isRecovered(monitor, track))
}

function podSteps({ pods }: ShopWatch, tracks: readonly Track[]): readonly TrialStep[] {
  // Within one tick of a rollout, the Pod that becomes ready causes the other changes.
  const readyFirst = tracks
    .flatMap(({ entries }) => entries)
    .toSorted((a, b) => Number(b.change === 'ready') - Number(a.change === 'ready'))
  return byTime(readyFirst).flatMap(({ at, pod: uid = '', change }) => {
    const pod = pods.get(uid)
    // The creation of a Pod is worth a line only if it never gets a node.
    if (!pod || !change || (change === 'created' && nodeOf(pod) !== '')) return []
    return { at, says: change, values: { pod: pod.metadata.name, node: nodeOf(pod) } }
  })
}

/** A note comes before the other steps of its instant. */
const withNotes = ({ monitor, notes }: ShopWatch, steps: readonly TrialStep[]): readonly TrialStep[] =>
  byTime([...notes, ...steps]).map((step) => ({ ...step, at: step.at - monitor.startedAt }))

/** The trial's notes, and the last changes of the Pods. */
export const trialTimeline = (watch: ShopWatch, tracks = watch.monitor.tracks): readonly TrialStep[] =>
  withNotes(watch, podSteps(watch, tracks).slice(-MAX_POD_STEPS))

/** The `recording` of a failure. `failedAt` counts from the start of the watch. */
export const watchRecording =
  (watch: ShopWatch, failedAt?: Millis): Recorded =>
  () => ({ moments: watch.moments, steps: withNotes(watch, podSteps(watch, watch.monitor.tracks)), failedAt })

/** The timeline and the recording of a failure. */
export const trialEvidence = (
  watch: ShopWatch,
  tracks = watch.monitor.tracks,
): Pick<TrialFailure, 'timeline' | 'recording'> => ({
  timeline: trialTimeline(watch, tracks),
  recording: watchRecording(watch),
})

/** A probe that loads a page fails while the database is away. That costs customers nothing more, so it is no mistake. */
function waitsForDatabase({ tracks }: ShopWatch, at: Millis): boolean {
  const hasUnreadyPod = tracks.web.some(({ entries }) =>
    entries.some((entry) => entry.change === 'unready' && entry.at <= at),
  )
  return hasUnreadyPod && tracks.db.some(({ outages }) => outages.some(({ from }) => from <= at))
}

/** The shop runs modelled programs, and no trial makes one hang, so it has no other symptoms. */
type ShopSymptom = 'not-listening' | 'no-replica' | 'stopped'

/** The most serious comes first. */
const ALL_SYMPTOMS: readonly ShopSymptom[] = ['not-listening', 'no-replica', 'stopped']

/** The first time that Service `web` had one of these symptoms, and what led to it. */
export function webOutage(watch: ShopWatch, types = ALL_SYMPTOMS): TrialFailure | undefined {
  const symptoms = watch.tracks.web
    .flatMap(({ outages }) => outages)
    // One tick is within the error of measurement.
    .filter(({ from, until }) => until === undefined || until - from > TICK)
    .flatMap((outage) => outage.symptoms.map((symptom) => ({ ...symptom, until: outage.until })))
    .filter(({ type, at }) => type !== 'no-replica' || !waitsForDatabase(watch, at))
  const ranked = types.flatMap((wanted) =>
    symptoms.filter(({ type }) => type === wanted).map((found) => ({ ...found, type: wanted })),
  )
  if (ranked.length === 0) return undefined
  const { at, type, until } = ranked[0]!
  const [outage, ...others] = ranked.map(
    (one): TrialStep => ({ at: one.at, says: one.type, values: 'backend' in one ? { pod: one.backend.name } : {} }),
  )
  const before = podSteps(watch, watch.tracks.web).filter((step) => step.at <= at)
  const end: TrialStep = { at: until ?? watch.monitor.world.now, says: until === undefined ? 'gives-up' : 'recovered' }
  const timeline = withNotes(watch, [...before.slice(-MAX_POD_STEPS), outage!, end])
  // The replay also shows the lesser failures that came first, so it has to narrate them.
  const notes = [...watch.notes, ...others.filter((step) => step.at < at)]
  return { reason: type, timeline, recording: watchRecording({ ...watch, notes }, at - watch.monitor.startedAt) }
}

/** Undefined if the shop serves customers again. */
export function whyNotRecovered(watch: ShopWatch): TrialFailure | undefined {
  const { world } = watch.monitor
  const waited = waitForShop(world)
  const failure = whyClosed(waited)
  const recording: Recorded = () => ({
    ...watchRecording(watch)(),
    moments: [...watch.moments, ...momentsBetween(world, waited)],
  })
  return failure && { ...failure, timeline: trialTimeline(watch), recording }
}
