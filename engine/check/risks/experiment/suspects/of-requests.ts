/** The general suspects for failed requests, from the way in which the failure spread. */

import { definitionOf } from '../../../../diagnosis/causes/outages/catalogue.ts'
import { earlyReadinessCause } from '../../../../diagnosis/outages/containers.ts'
import type { IncidentCause } from '../../../../diagnosis/outages/outage.ts'
import { staleAddressesIn } from '../../../../diagnosis/outages/stale-addresses.ts'
import { distinctBy } from '../../../../std/lists.ts'
import { type Millis, seconds } from '../../../../std/time.ts'
import type { Spread } from '../../../findings/checks/failure-spread.ts'
import { demandOf } from '../../../fixes/remedies/demand.ts'
import { titleOf } from '../../../model/objects/identity.ts'
import type { Observation, Subject, Suspect } from '../experiment.ts'
import { workloadsOf } from '../targets.ts'
import { wordedSuspect } from './blame.ts'
import { policyFixes } from './fixes.ts'
import { blameOf, suspectsOfCause } from './of-cause.ts'
import { lastingSuspects, outageOf } from './of-workloads.ts'
import { staleAddressSuspects } from './routing.ts'
import { sidecarSuspects } from './shutdown.ts'

/** A container has run for up to this long when its Pod gets the first request. */
const READY_DELAY: Millis = seconds(2)

function suspectsOfIncident(subject: Subject, found: IncidentCause, spread: Spread): readonly Suspect[] {
  const { cause, object } = found
  const workload = workloadsOf(subject).find(({ model }) => model.workload === found.subject)
  if (workload)
    return suspectsOfCause({ ...blameOf(subject, workload), demand: demandOf(found.subject, spread) }, found)
  const manifest = subject.index.find(object.kind, object.namespace ?? '', object.name)?.manifest
  if (!manifest || !definitionOf(cause.type).mayBeAtService) return []
  const fixes = cause.type === 'local-traffic-policy' ? policyFixes(cause.type, manifest, ['spec', cause.policy]) : []
  return [{ ...wordedSuspect(cause, { manifest, field: found.field }, `the ${object.kind} ${object.name}`), fixes }]
}

/** The workloads whose Pods were terminated while requests failed in them. */
function stoppedOnRoute({ stages }: Spread): ReadonlySet<string> {
  const failing = stages.flatMap((stage) =>
    stage.type === 'requests' ? [stage.cause.subject, ...(stage.cause.via ?? [])] : [],
  )
  const terminated = stages.flatMap((stage) => (stage.type === 'pod-terminated' ? stage.workload : []))
  return new Set(terminated.filter((workload) => failing.includes(workload)))
}

/** What still keeps requests from their Pods at the end of the run. It matters more than what set the failure off. */
function remainingSuspects(subject: Subject, observation: Observation, { stages }: Spread): readonly Suspect[] {
  const failures = stages.filter((stage) => stage.type === 'requests')
  const onRoute = new Set(
    failures.flatMap(({ cause, backends = [] }) => [cause.subject, ...(cause.via ?? []), ...backends]),
  )
  const stale = staleAddressesIn(observation.run.world).filter(({ proxy }) => onRoute.has(proxy))
  return [
    ...workloadsOf(subject)
      .filter(({ model }) => onRoute.has(model.workload))
      .flatMap((workload) => lastingSuspects(subject, workload, observation)),
    ...stale.flatMap((found) => staleAddressSuspects(subject, found)),
  ]
}

/**
 * Pods without a probe that refused connections throughout their start. The diagnosis explains only the largest
 * failure, which may be the fault itself, and the monitor does not see behind a headless Service.
 */
function startingSuspects(subject: Subject, observation: Observation, { stages }: Spread): readonly Suspect[] {
  const refusals = stages.filter((stage) => stage.type === 'requests').filter(({ cause }) => cause.reason === 'refused')
  return refusals.flatMap(({ cause, at, until }) => {
    const workload = workloadsOf(subject).find(({ model }) => model.workload === cause.subject)
    if (!workload || workload.spec.containers.some((one) => one.readinessProbe ?? one.startupProbe)) return []
    const found = earlyReadinessCause(outageOf(workload, observation), undefined)
    const startup = found.cause.type === 'ready-too-early' && found.cause.startup
    return startup && until - at >= startup - READY_DELAY ? suspectsOfCause(blameOf(subject, workload), found) : []
  })
}

export function requestSuspects(subject: Subject, observation: Observation): readonly Suspect[] {
  const spread = observation.spread()
  if (!spread) return []
  const workloads = workloadsOf(subject)
  const diagnosed = spread.causes.flatMap((found) => suspectsOfIncident(subject, found, spread))
  const stopped = stoppedOnRoute(spread)
  const ofSidecars = workloads
    .filter(({ model }) => stopped.has(model.workload))
    .flatMap((workload) => sidecarSuspects(blameOf(subject, workload), outageOf(workload, observation)))
  const isAboutShutdown = ({ type }: Suspect): boolean => type === 'no-pre-stop'
  const all = [
    ...remainingSuspects(subject, observation, spread),
    ...diagnosed.filter((one) => !isAboutShutdown(one)),
    ...ofSidecars,
    ...diagnosed.filter(isAboutShutdown),
  ]
  if (all.length === 0 && observation.harm?.type === 'outage') return startingSuspects(subject, observation, spread)
  return distinctBy(all, ({ type, manifest }) => `${type} ${titleOf(manifest)}`)
}
