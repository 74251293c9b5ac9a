/** Reads from a finished run the harm that one watch has seen, without what the faults do by definition. */
import { keyOf } from '../../../api/object.ts'
import { clusterNodes } from '../../../diagnosis/lookup/cluster-state.ts'
import { neededAddressesOf } from '../../../diagnosis/outages/containers.ts'
import type { WorkloadSymptom } from '../../../diagnosis/outages/explain.ts'
import { sum } from '../../../std/lists.ts'
import type { Millis } from '../../../std/time.ts'
import type { CheckRun, Violation } from '../../checks/run/check-run.ts'
import { snapshotOf } from '../../checks/run/monitors.ts'
import { incidentPeriods, periodOfRun, trafficResultsOf } from '../../checks/verdicts/metrics/traffic-measurements.ts'
import type { DeployedCluster } from '../../deploy/cluster/deploy.ts'
import { unansweredSymptomOf } from '../../deploy/monitor/symptoms.ts'
import type { Spread } from '../../findings/checks/failure-spread.ts'
import type { ApplicationModel, CheckSetup } from '../../model/risks/application-model.ts'
import type { Harm } from '../../model/risks/risk-report.ts'
import type { TrafficResult } from '../../model/runs/run-metrics.ts'
import type { ExpectationWatch, Observation, RequestWatch, Watch } from '../experiment/experiment.ts'
import type { CompleteExperiment } from '../experiment/general/complete.ts'
import { sourcesOfWatch } from './check-spec.ts'
import { guessBehindWait } from './guesses.ts'
import { byHarm, harmOfRequests, requestsEffect } from './harm.ts'
import { type RecordedSpan, type RunMonitor, unscheduledPodOf, type WorkloadRecord } from './monitor.ts'
import { asSeenByClients, endingText, harmOfSpans, isHarmful, lengthOf } from './spans.ts'
import { type Allowance, faultThatEnds, isCovered, type Period } from './unavoidable.ts'

export interface WatchedHarm {
  readonly harm: Harm
  readonly effect: string
  readonly observation: Observation
  /** For a watch of requests, the source that suffered most. */
  readonly source?: string
  /** It lies within an outage that another watch reports. */
  readonly isCovered?: boolean
  /** Why it may not be real, as a clause. */
  readonly guess?: string
}

export interface Violated {
  readonly violation: Violation
  /** For how long the expectation has been unsatisfied. */
  duration: Millis
  isSatisfied: boolean
}

/** A finished run, and all that was recorded during it. */
export interface Measured {
  readonly experiment: CompleteExperiment
  readonly model: ApplicationModel
  readonly setup: CheckSetup
  readonly deployed: DeployedCluster
  readonly run: CheckRun
  readonly monitor: RunMonitor
  readonly violations: ReadonlyMap<Watch, Violated>
  readonly allowances: readonly Allowance[]
  readonly spreadAfter: (violation: Violation) => () => Spread | undefined
}

/** A family that watches an interruption itself means to measure it. */
const allowancesFor = ({ isGeneral }: Watch, { allowances }: Measured): readonly Allowance[] =>
  allowances.filter(({ until }) => isGeneral || until < Infinity)

export const harmfulSpansOf = (
  { track, spans }: WorkloadRecord,
  allowances: readonly Allowance[],
  ...aspects: readonly RecordedSpan['aspect'][]
): readonly RecordedSpan[] =>
  spans.filter((span) => aspects.includes(span.aspect) && isHarmful(span, track.workload.title, allowances))

/** The experiment leaves the node cordoned, which a real drain does not. */
const waitsForDrainedNode = (record: WorkloadRecord | undefined, { run, experiment }: Measured): boolean =>
  experiment.operation !== 'rollout' &&
  record !== undefined &&
  unscheduledPodOf(record.track) !== undefined &&
  clusterNodes(run.world).some(({ spec }) => spec?.unschedulable)

function symptomToExplain({ symptom }: RecordedSpan, { track }: WorkloadRecord): WorkloadSymptom | undefined {
  if (symptom.type !== 'hung') return unansweredSymptomOf(symptom)
  const pod = track.initialPods.find(({ metadata }) => metadata.uid === symptom.backend.uid)
  return pod && { type: 'hung', pod: keyOf(pod), port: symptom.backend.port, receivesRequests: true }
}

const effectOf = ({ effect }: ExpectationWatch, duration = 0): string =>
  typeof effect === 'string' ? effect : effect(duration)

/** Whether its Pods only became unready, which the loss of an address that they need explains. */
function onlyFollowsDependency({ track }: WorkloadRecord, { run, monitor }: Measured): boolean {
  const { workload, pods, initialPods, uids } = track
  const wasHit =
    uids.size > initialPods.length || monitor.faults.some(({ workloads }) => workloads.includes(workload.title))
  const hasRestarted = pods.some(({ status }) =>
    status?.containerStatuses?.some(({ restartCount }) => restartCount > 0),
  )
  return !wasHit && !hasRestarted && neededAddressesOf({ workload, images: run.images }).length > 0
}

/** No hook helps a Pod that leaves no replica behind, and no replica helps if nothing notices a hang, or if a dependency is down. */
function coversOf({ aspect }: ExpectationWatch, record: WorkloadRecord, measured: Measured): readonly Period[] {
  const { monitor, allowances } = measured
  if (aspect === 'stopping') return harmfulSpansOf(record, allowances, 'down').map(asSeenByClients)
  if (aspect !== 'down') return []
  if (!onlyFollowsDependency(record, measured)) return harmfulSpansOf(record, allowances, 'hung').map(asSeenByClients)
  return [...monitor.records.values()]
    .filter((other) => !onlyFollowsDependency(other, measured))
    .flatMap((other) => harmfulSpansOf(other, [], 'down', 'hung').map(asSeenByClients))
}

function monitoredHarm(watch: ExpectationWatch, measured: Measured): WatchedHarm | undefined {
  const { run, monitor, deployed } = measured
  const record = monitor.records.get(watch.workload!)
  const allowances = allowancesFor(watch, measured)
  const spans = record ? harmfulSpansOf(record, allowances, watch.aspect!) : []
  if (!record || spans.length === 0) return undefined
  const end = run.world.now
  const { harm, length } = harmOfSpans(spans, {
    end,
    waitsByGuess: guessBehindWait(record.track, deployed, measured.experiment) !== undefined,
    waitsForDrainedNode: waitsForDrainedNode(record, measured),
  })
  const longest = spans.toSorted((one, other) => lengthOf(other, end) - lengthOf(one, end))[0]!
  const snapshot = { ...snapshotOf(run), world: harm.type === 'stuck' ? run.world : longest.world }
  const covers = coversOf(watch, record, measured)
  return {
    harm,
    effect: [effectOf(watch), ...(watch.aspect === 'down' ? [] : [harm.mayFail ? 'may fail' : 'fail']), length].join(
      ' ',
    ),
    observation: {
      run,
      harm,
      violation: { snapshot },
      symptom: symptomToExplain(longest, record),
      spread: () => undefined,
    },
    isCovered: spans.every((span) => isCovered(span, covers)),
  }
}

/** Requests that are aborted in flight fail in no period, so the moment of the violation stands for them. */
function failurePeriodsOf({ name, failures }: TrafficResult, run: CheckRun, violatedAt: Millis): readonly Period[] {
  if (!failures) return [{ from: violatedAt, until: violatedAt }]
  const periods = incidentPeriods(run.world.traffic!, name, periodOfRun(run))
  return failures.hasEnded ? periods : [...periods.slice(0, -1), { from: periods.at(-1)!.from }]
}

function harmToRequests(watch: RequestWatch, { violation }: Violated, measured: Measured): WatchedHarm | undefined {
  const { run, model, setup, monitor, spreadAfter } = measured
  const sources = sourcesOfWatch(watch, setup)
  const allowances = allowancesFor(watch, measured)
  // After a sudden fault, the diagnosis of requests sees mostly that fault, so the monitor explains the rest better.
  const lesser = allowances.length > 0 ? (['starting', 'stopping'] as const) : []
  const outages = [...monitor.records.values()].flatMap((record) =>
    harmfulSpansOf(record, allowances, 'down', 'hung', ...lesser),
  )
  const covers = [...allowances, ...outages.map(asSeenByClients)]
  const [worst] = (trafficResultsOf(run) ?? [])
    .filter(({ name, failed }) => sources.includes(name) && failed > 0)
    .flatMap((result) => {
      const periods = failurePeriodsOf(result, run, violation.snapshot.world.now).filter(
        (one) => !isCovered(one, allowances),
      )
      if (periods.length === 0) return []
      const isKnown = watch.isGeneral === true && periods.every((one) => isCovered(one, covers))
      const duration = sum(periods.map((one) => lengthOf(one, run.world.now)))
      const harm: Harm = { ...harmOfRequests(result), ...(result.failures?.hasEnded && { duration }) }
      return { source: result.name, harm, periods, isCovered: isKnown }
    })
    .sort((one, other) => Number(one.isCovered) - Number(other.isCovered) || byHarm(one.harm, other.harm))
  if (!worst) return undefined
  const fault = faultThatEnds(worst.periods.at(-1)!, monitor.faults)
  const harm: Harm = { ...worst.harm, ...(fault && { endsWithFault: true }) }
  const entryPoint = model.entryPoints.find(({ source }) => source === worst.source)?.name ?? worst.source
  return {
    harm,
    effect: requestsEffect(harm, entryPoint, fault && endingText(fault)),
    observation: { run, harm, violation, spread: spreadAfter(violation) },
    source: worst.source,
    isCovered: worst.isCovered,
  }
}

export function harmSeenBy(watch: Watch, measured: Measured): WatchedHarm | undefined {
  if (watch.type !== 'requests' && watch.aspect) return monitoredHarm(watch, measured)
  const { run, monitor, violations, spreadAfter } = measured
  const violated = violations.get(watch)
  if (!violated) return undefined
  if (watch.type === 'requests') return harmToRequests(watch, violated, measured)
  if (watch.awaitsRecovery && waitsForDrainedNode(monitor.records.get(watch.workload!), measured)) return undefined
  const { violation, duration } = violated
  const from = violation.snapshot.world.now
  const fault = watch.type === 'outage' && faultThatEnds({ from, until: from + duration }, monitor.faults)
  const harm: Harm = {
    type: watch.type,
    ...(watch.type === 'outage' && { duration }),
    ...(fault && { endsWithFault: true }),
  }
  return {
    harm,
    effect: `${effectOf(watch, duration)}${fault ? ` ${endingText(fault)}` : ''}`,
    observation: { run, harm, violation, spread: spreadAfter(violation) },
  }
}
