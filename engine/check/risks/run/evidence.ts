/** Collects what one run shows about one workload: its harm, whether the fault hit it, and what was watched. */

import { matchesSelector } from '../../../api/selector.ts'
import type { NetworkPolicy } from '../../../api/types.generated.ts'
import { findDataLoss } from '../../../conditions/functions/lost-data.ts'
import { trafficResultsOf } from '../../checks/verdicts/metrics/traffic-measurements.ts'
import { serviceRoutesOf, servicesOf, unmeasuredServicesOf } from '../../deploy/monitor/routes.ts'
import { isDueToDependency } from '../../deploy/monitor/symptoms.ts'
import type { ModelWorkload } from '../../model/risks/application-model.ts'
import type { CompleteExperiment } from '../experiment/general/complete.ts'
import type { WorkloadRecord } from './monitor.ts'
import type { JudgedSighting } from './sightings.ts'
import { spreadingAssumptionOf } from './spreading-assumption.ts'
import { allowancesOf } from './unavoidable.ts'
import { type Reach, whyHarmCouldNotShow } from './unreachable-harm.ts'
import { harmfulSpansOf, type Measured } from './watched-harm.ts'
import type { WorkloadEvidence } from './workload-result.ts'

/** The workload itself, and all that its calls lead to. */
function neededBy(workload: string, { calls }: Measured['model']): ReadonlySet<string> {
  const needed = new Set([workload])
  // The loop also visits the entries that it adds.
  for (const caller of needed) for (const { from, to } of calls) if (from === caller && to) needed.add(to)
  return needed
}

/** Requests that fail at a dependency have the length and the certainty of the dependency's own harm. */
function harmsOf(
  { workload, name }: ModelWorkload,
  sightings: readonly JudgedSighting[],
  measured: Measured,
): WorkloadEvidence['harms'] {
  const reported = sightings.filter(({ role }) => role !== 'consequence')
  const { targets } = measured.experiment
  // A target has not survived an operation after which its untouched caller cannot reach it.
  const isAtCaller = ({ isOfRequests, workload: caller }: JudgedSighting): boolean =>
    isOfRequests &&
    targets.includes(workload) &&
    !targets.includes(caller) &&
    measured.model.calls.some(({ from, to }) => from === caller && to === workload)
  const own = reported.filter((one) => one.sufferers.includes(workload) || isAtCaller(one))
  if (own.some(({ role }) => role === 'symptom')) return own
  const record = measured.monitor.records.get(workload)
  const failedCalls = record ? harmfulSpansOf(record, measured.allowances, 'calls') : []
  const isAffected =
    failedCalls.length > 0 ||
    sightings.some(({ role, sufferers }) => role === 'consequence' && sufferers.includes(workload))
  if (!isAffected) return own
  const needed = neededBy(workload, measured.model)
  const upstream = reported.filter((one) => needed.has(one.workload))
  if (upstream.length > 0) return upstream
  const dependency = failedCalls.map(({ symptom }) => symptom).find(isDueToDependency)?.dependency
  const guess = 'that follows from the failure of another workload'
  return [
    {
      harm: { type: 'outage' },
      effect: `requests to ${name} fail${dependency ? ` without ${dependency}` : ''}`,
      guess,
    },
  ]
}

/** Load, a slow dependency and the outage of a cluster service reach a target without touching its Pods. */
const INDIRECT_OPERATIONS: readonly CompleteExperiment['operation'][] = ['load', 'stall', 'cluster-outage']

function blindSpotOf(
  { track, hasRunNewPod }: WorkloadRecord,
  { instantStarts, needsNewPod }: CompleteExperiment,
  { deployed, monitor }: Measured,
): string | undefined {
  const { workload, routes, entries, uids, initialPods } = track
  if (needsNewPod && !hasRunNewPod) return 'the new version never ran in the simulation'
  const hasStartedAtOnce = instantStarts?.includes(workload.title) && uids.size > initialPods.length
  if (hasStartedAtOnce && servicesOf(deployed.world, workload).length > 0)
    return 'it has no readiness probe, and its program starts at once in the simulation'
  const [unwatched] = unmeasuredServicesOf(deployed.world, workload)
  if (unwatched)
    return `its Service ${unwatched.metadata.name} has publishNotReadyAddresses, so requests to that Service are not watched`
  if (routes.length > 0) return undefined
  if (serviceRoutesOf(deployed.world, workload).length > 0) return 'its Service does not answer even without a fault'
  const hangs = monitor.faults.some(
    ({ kind, workloads }) => kind === 'ContainerHang' && workloads.includes(workload.title),
  )
  return hangs && entries.length === 0 ? 'no probe notices that it hangs, and no request to it is watched' : undefined
}

/** The experiments about data report the risk. Any other run that costs a Pod its data must not count as survived. */
function lostDataOf({ track: { workload } }: WorkloadRecord, { model, run }: Measured): string | undefined {
  const snapshot = { world: run.world, start: run.initial.world, applied: [], objectWithUnknownReadiness: undefined }
  const reference = `${workload.namespace}/${workload.kind}/${workload.name}`
  const isLost = model.stores
    .filter((store) => store.workload === workload.title)
    .some(({ container, directory, medium }) => {
      const loss = findDataLoss(snapshot, reference, container, directory)
      // A claim below the directory may hold all the data that matters.
      return loss && !(loss.storage.medium === 'container' && medium === 'claim')
    })
  return isLost ? 'a Pod loses its data, and it is not known whether the program can get it back' : undefined
}

function reachOf({ track: { workload, routes } }: WorkloadRecord, { deployed, model }: Measured): Reach {
  const entries = model.entryPoints.filter((entry) => entry.workload === workload.title)
  const policies = deployed.setup.input.allInNamespace<NetworkPolicy>('NetworkPolicy', workload.namespace)
  return {
    services: servicesOf(deployed.world, workload),
    isMonitored: routes.length > 0,
    getsRequests: entries.some(({ source }) => source) || model.calls.some(({ to }) => to === workload.title),
    hasNetworkPolicy: policies.some(({ object }) => matchesSelector(object.spec?.podSelector ?? {}, workload.labels)),
  }
}

/**
 * These faults touch no Pod, so its ready Pods do not show that a workload has survived them. Requests may fail while
 * the DNS is down, or time out while a dependency is slow. That is no risk, but the result is then "not tested".
 */
function excusedFailureOf(workload: string, { monitor, model, run }: Measured): string | undefined {
  const [excuse] = monitor.faults
    .filter(({ kind }) => kind === 'DnsOutage' || kind === 'NetworkDelay')
    .flatMap(allowancesOf)
  if (!excuse) return undefined
  const failing = (trafficResultsOf(run) ?? []).filter(({ failed }) => failed > 0)
  const hasFailed = model.entryPoints.some(
    (entry) => failing.some(({ name }) => name === entry.source) && neededBy(entry.workload, model).has(workload),
  )
  return hasFailed ? `requests fail by definition: ${excuse.clause}` : undefined
}

function heldText({ track, spans }: WorkloadRecord, { allowances }: Measured): string {
  const isInterrupted = allowances.some(({ interrupted }) => interrupted.includes(track.workload.title))
  if (isInterrupted || spans.some(({ aspect }) => aspect === 'down'))
    return 'it recovers, although the fault itself takes it down'
  if (track.routes.length === 0) return 'a Pod stays ready'
  return allowances[0] ? `a Pod stays ready, although ${allowances[0].clause}` : 'its Service answers throughout'
}

/** @param measured Undefined if the experiment could not start. */
export function workloadEvidenceOf(
  modelled: ModelWorkload,
  experiment: CompleteExperiment,
  sightings: readonly JudgedSighting[],
  measured: Measured | undefined,
): WorkloadEvidence {
  const { workload } = modelled
  const { targets, watches, operation, trigger } = experiment
  const common = {
    workload,
    isTarget: targets.includes(workload),
    harms: measured ? harmsOf(modelled, sightings, measured) : [],
  }
  const record = measured?.monitor.records.get(workload)
  if (measured && record) {
    const wasHit =
      record.track.entries.length > 0 ||
      INDIRECT_OPERATIONS.includes(operation) ||
      measured.monitor.faults.some(({ workloads }) => workloads.includes(workload))
    return {
      ...common,
      startedHealthy: true,
      wasHit,
      blindSpot: lostDataOf(record, measured) ?? blindSpotOf(record, experiment, measured),
      unreachableHarm: whyHarmCouldNotShow(experiment, reachOf(record, measured)),
      excusedFailure: excusedFailureOf(workload, measured),
      held: heldText(record, measured),
      assumption: spreadingAssumptionOf(record.track.workload, operation),
    }
  }
  // The monitor follows only workloads that keep Pods running, so a Job or a bare Pod needs a watch of its family.
  const isWatched = watches.some((watch) => !watch.isGeneral && (watch.workload ?? workload) === workload)
  return {
    ...common,
    startedHealthy: /^(?:CronJob|Job|Pod) /.test(workload),
    wasHit: true,
    blindSpot: isWatched ? undefined : 'nothing watches its Pods',
    held: `no harm follows when ${trigger}`,
  }
}
