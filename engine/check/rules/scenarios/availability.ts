/**
 * Decides whether a workload stayed available during an experiment (one run of a scenario, such as the drain of one
 * node), and finds the root cause of each outage.
 *
 * An endpoint answers if it accepts connections, does not hang, has its mesh proxy, and the calls of its `paths`
 * succeed. A path that a probe requests does not count, unless it is `/` or a pattern. After a node loss or a crash,
 * failing calls count only if they fail every request for a path. The failure of a dependency is reported at the
 * dependency.
 *
 * kube-proxy learns of changes after `PROXY_MIN_SYNC_PERIOD`, and an Ingress controller after `ENDPOINT_SYNC_DELAY`, so
 * a Pod that stops before they have removed it shows as an outage in every run. Open connections, retries, traffic
 * policies, topology hints, cloud load balancers and the status codes of simulated programs are not taken into account.
 * Headless Services, Services with `publishNotReadyAddresses` and metrics ports are not watched.
 */

import { isDeleting } from '../../../api/object.ts'
import type { DisruptionCause } from '../../../diagnosis/causes/outages/catalogue.ts'
import { neededAddressesOf } from '../../../diagnosis/outages/containers.ts'
import {
  isAfterStop,
  isDueToDependency,
  isRaceWithProxy,
  type OutageSymptom,
  unansweredSymptomOf,
} from '../../deploy/monitor/symptoms.ts'
import { abridged, outageEntries, timelineSinceStart } from '../../deploy/monitor/timeline.ts'
import { type Outage, seriesOf, type Track, type WorkloadMonitor } from '../../deploy/monitor/tracks.ts'
import { durationText, TICK } from '../../model/runs/simulated-time.ts'
import {
  type LocatedCause,
  type Observation,
  type ObservedProblem,
  placeInWorkload,
  type ScenarioBaseline,
} from './experiment.ts'
import { locateCause } from './locate.ts'

export interface Experiment {
  /** The healthy cluster from which it starts; not a file of known findings. */
  readonly baseline: ScenarioBaseline
  readonly monitor: WorkloadMonitor
  /** What the scenario did, for the first line of a timeline. */
  readonly trigger: string
}

type TimedSymptom = Outage['symptoms'][number]

const outageLength = ({ world }: WorkloadMonitor, { from, until }: Outage): number => (until ?? world.now) - from

const hasSymptom = ({ symptoms }: Outage, type: TimedSymptom['type']): boolean =>
  symptoms.some((symptom) => symptom.type === type)

/**
 * A failure that lasts only one sampling interval (`TICK`) is within the error of measurement, and is ignored unless no
 * replica was left.
 */
const isSignificant = (monitor: WorkloadMonitor, outage: Outage): boolean =>
  outageLength(monitor, outage) > TICK || hasSymptom(outage, 'no-replica')

const isLostRace = ({ symptoms }: Outage): boolean => symptoms.every(isRaceWithProxy)

const raceOf = (outages: readonly Outage[]): Pick<Observation, 'mayFail'> =>
  outages.length > 0 && outages.every(isLostRace) ? { mayFail: true } : {}

/** Why a Pod received requests that it did not answer. */
function failedRequestCause(
  experiment: Experiment,
  track: Track,
  outage: Outage,
  symptom: TimedSymptom,
): LocatedCause | undefined {
  // A preStop hook would not prevent an outage in which no replica is left.
  if (isAfterStop(symptom) && hasSymptom(outage, 'no-replica')) return undefined
  const unanswered = unansweredSymptomOf(symptom)
  return unanswered && locateCause(experiment, track, unanswered)
}

const unexplainedCause = ({ workload }: Track): LocatedCause => ({
  cause: { type: 'unexplained-outage' },
  place: placeInWorkload(workload, 'spec', 'replicas'),
})

/** For the outages that have no cause in the workload itself. */
function dependencyNote(outages: readonly Outage[], needed: readonly string[]): string | undefined {
  const symptoms = outages.flatMap<OutageSymptom>((outage) => outage.symptoms)
  const failedCall = symptoms.find(isDueToDependency)
  if (failedCall) return `requests for ${failedCall.path} fail without ${failedCall.dependency}`
  const wasUnready = symptoms.some(({ type }) => type === 'no-replica')
  return wasUnready && needed.length > 0 ? `not ready without ${needed.join(', ')}` : undefined
}

export interface AvailabilityRules {
  /** Why no replica was left. Undefined if the scenario did not remove all of them. */
  readonly whyNoReplica: () => LocatedCause | undefined
  /**
   * After a sudden failure, every application loses some requests. Only the loss of all replicas, or of a dependency,
   * counts. One ready Pod is then enough, as it always is for a workload without a Service.
   */
  readonly isInvoluntary?: boolean
}

export function judgeAvailability(
  experiment: Experiment,
  track: Track,
  { whyNoReplica, isInvoluntary }: AvailabilityRules,
): Omit<Observation, 'finishes'> {
  const { baseline, monitor, trigger } = experiment
  const outages = track.outages.filter((outage) =>
    isInvoluntary
      ? hasSymptom(outage, 'no-replica') || hasSymptom(outage, 'dependency-down')
      : isSignificant(monitor, outage),
  )
  // An outage of a workload that needs other addresses may be due to their loss, so it is not reported as unexplained.
  const dependencies = neededAddressesOf({ workload: track.workload, images: baseline.deployed.images })
  const fallback = dependencies.length === 0 ? unexplainedCause(track) : undefined
  const race = raceOf(outages)
  const problems = new Map<DisruptionCause['type'], ObservedProblem>()
  for (const outage of outages)
    for (const symptom of outage.symptoms.filter(({ type }) => !isInvoluntary || type === 'no-replica')) {
      const found =
        symptom.type === 'no-replica'
          ? (whyNoReplica() ?? fallback)
          : failedRequestCause(experiment, track, outage, symptom)
      if (!found || problems.has(found.cause.type)) continue
      const timeline = timelineSinceStart(monitor, trigger, outageEntries(monitor, track, outage, symptom))
      problems.set(found.cause.type, { ...found, timeline, ...race })
    }
  const note = problems.size === 0 ? dependencyNote(outages, dependencies) : undefined
  return {
    workload: track.workload,
    staysAvailable: outages.length === 0,
    outage: outages.reduce((sum, outage) => sum + outageLength(monitor, outage), 0),
    series: seriesOf(monitor, track, outages),
    problems: [...problems.values()],
    ...(outages.some(({ until }) => until === undefined) && { isOutageOngoing: true }),
    ...race,
    ...(note !== undefined && { note }),
  }
}

/** A problem for an operation that has stopped making progress. */
export function stallProblem(
  { monitor, trigger }: Experiment,
  track: Track,
  found: LocatedCause,
  state: string,
): ObservedProblem {
  const { now } = monitor.world
  const text = `${state}; nothing has changed for ${durationText(now - track.progressAt)}`
  return { ...found, timeline: timelineSinceStart(monitor, trigger, [...abridged(track.entries), { at: now, text }]) }
}

/** Whether every Pod that the workload had at the start is gone or terminating. */
export const isReplaced = ({ initialPods, pods }: Track): boolean =>
  initialPods.every(({ metadata }) => !pods.some((pod) => pod.metadata.uid === metadata.uid && !isDeleting(pod)))
