/** The general suspects for failed requests, from the way in which the failure spread. */
import type { IncidentCause } from '../../../../diagnosis/outages/traffic/causes.ts'
import { distinctBy } from '../../../../std/lists.ts'
import type { Spread } from '../../../findings/checks/failure-spread.ts'
import { titleOf } from '../../../model/identity.ts'
import { setField } from '../../../model/remedy.ts'
import type { Observation, Subject, Suspect } from '../experiment.ts'
import { workloadsOf } from '../targets.ts'
import { blameOf, suspectsOfCause } from './of-cause.ts'
import { sidecarSuspects } from './shutdown.ts'

function localPolicySuspects({ index }: Subject, { cause, object }: IncidentCause): readonly Suspect[] {
  const manifest = index.find('Service', object.namespace ?? '', object.name)?.manifest
  if (cause.type !== 'local-traffic-policy' || !manifest) return []
  const field = ['spec', cause.policy]
  const fix = {
    summary: `set ${cause.policy}: Cluster`,
    changes: [setField(manifest, field, 'Cluster')],
    caveat: 'Connections then cross nodes, and the Pods may no longer see the addresses of their clients.',
    needsDecision: true,
  } as const
  const clause = `with ${cause.policy}: Local, the Service ${object.name} does not use the Pods on other nodes`
  return [{ type: 'local-traffic-policy', manifest, field, cause: clause, fixes: [fix] }]
}

/** The workloads whose Pods were terminated while requests failed in them. */
function stoppedOnRoute({ stages }: Spread): ReadonlySet<string> {
  const failing = stages.flatMap((stage) =>
    stage.type === 'requests' ? [stage.cause.subject, ...(stage.cause.via ?? [])] : [],
  )
  const terminated = stages.flatMap((stage) => (stage.type === 'pod-terminated' ? stage.workload : []))
  return new Set(terminated.filter((workload) => failing.includes(workload)))
}

export function requestSuspects(subject: Subject, observation: Observation): readonly Suspect[] {
  const spread = observation.spread()
  if (!spread) return []
  const workloads = workloadsOf(subject)
  const diagnosed = spread.causes.flatMap((found) => {
    const workload = workloads.find(({ model }) => model.workload === found.subject)
    return workload ? suspectsOfCause(blameOf(subject, workload), found) : localPolicySuspects(subject, found)
  })
  const stopped = stoppedOnRoute(spread)
  const ofSidecars = workloads
    .filter(({ model }) => stopped.has(model.workload))
    .flatMap((workload) => sidecarSuspects(blameOf(subject, workload)))
  const isAboutShutdown = ({ type }: Suspect): boolean => type === 'no-pre-stop'
  const all = [...diagnosed.filter((one) => !isAboutShutdown(one)), ...ofSidecars, ...diagnosed.filter(isAboutShutdown)]
  return distinctBy(all, ({ type, manifest }) => `${type} ${titleOf(manifest)}`)
}
