/** Watches that any experiment can use. They name the general suspects, such as a single replica or a missing preStop hook. */
import { entryPointsByWorkload } from '../dependents.ts'
import type { ExpectationWatch, RequestWatch, Subject } from '../experiment.ts'
import type { SubjectWorkload } from '../targets.ts'
import { lengthText, rolledOutCondition } from '../watches.ts'
import { requestSuspects } from './of-requests.ts'
import { downSuspects, stallSuspects } from './of-workloads.ts'

/** No request fails. There is no such watch without traffic. */
export const requestWatches = (subject: Subject): readonly RequestWatch[] =>
  subject.model.setup.traffic.length === 0
    ? []
    : [{ type: 'requests', suspects: (observation) => requestSuspects(subject, observation) }]

/** It exceeds the longest back-off of a container. */
const RECOVERY_DEADLINE = '10m'

/** All replicas are ready again after the steps and faults have ended. */
export const recoveryWatch = (subject: Subject, workload: SubjectWorkload, isRollout = false): ExpectationWatch => ({
  type: 'stuck',
  expect: { eventually: rolledOutCondition(workload), within: RECOVERY_DEADLINE },
  awaitsOperation: isRollout,
  effect: isRollout ? 'the new version never replaces the old one' : `${workload.model.name} does not recover`,
  suspects: (observation) => stallSuspects(subject, workload, observation, isRollout),
})

/**
 * A Deployment or a StatefulSet always has a ready Pod. Unlike a watch of requests, it tells the workloads apart if one fault hits
 * several of them.
 */
export function availabilityWatch(subject: Subject, workload: SubjectWorkload): ExpectationWatch {
  const { kind, name, namespace, model } = workload
  const entry = entryPointsByWorkload(subject).get(model.workload)
  const dependent = entry && entry.workload !== model.workload ? `, which ${entry.name} needs,` : ''
  return {
    type: 'outage',
    expect: { never: { kind, metadata: { name, namespace }, status: { readyReplicas: 0 } } },
    effect: (duration) => `${model.name}${dependent} is down ${lengthText(duration)}`,
    suspects: (observation) => downSuspects(subject, workload, observation),
  }
}
