/** The watches that every experiment gets. Their suspects come from the diagnosis. */
import { podsByWorkload } from '../../../../cluster/pod-workloads.ts'
import { testSourceOf } from '../../../../conditions/connections/requests.ts'
import { explainOutage, type WorkloadSymptom } from '../../../../diagnosis/outages/explain.ts'
import type { JsonObject } from '../../../../std/json-value.ts'
import { answersUsers } from '../../../checks/programs/calls/route-tests.ts'
import { serviceRoutesOf } from '../../../deploy/monitor/routes.ts'
import { entryPointsByWorkload } from '../dependents.ts'
import type { Aspect, ExpectationWatch, Observation, RequestWatch, Subject, Suspect } from '../experiment.ts'
import { recoveryMinutesOf } from '../recovery-deadline.ts'
import type { SubjectWorkload } from '../targets.ts'
import { rolledOutCondition } from '../watches.ts'
import { blameOf, suspectsOfCause } from './of-cause.ts'
import { requestSuspects } from './of-requests.ts'
import { downSuspects, outageOf, stallSuspects } from './of-workloads.ts'

/** No request fails. There is no such watch without traffic. */
export const requestWatches = (subject: Subject): readonly RequestWatch[] =>
  subject.model.setup.traffic.length === 0
    ? []
    : [{ type: 'requests', isGeneral: true, suspects: (observation) => requestSuspects(subject, observation) }]

function recoveryDeadlineOf({ world }: Subject, workload: SubjectWorkload): string {
  const pods = podsByWorkload(world).get(workload.model.workload) ?? []
  return `${recoveryMinutesOf(workload, Math.max(workload.replicas, pods.length))}m`
}

/** All replicas are ready again after the steps and faults have ended. */
export const recoveryWatch = (subject: Subject, workload: SubjectWorkload, isRollout = false): ExpectationWatch => ({
  type: 'stuck',
  workload: workload.model.workload,
  expect: { eventually: rolledOutCondition(workload), within: recoveryDeadlineOf(subject, workload) },
  awaitsOperation: isRollout,
  awaitsRecovery: true,
  effect: isRollout ? 'the new version never replaces the old one' : `${workload.model.name} does not recover`,
  suspects: (observation) => stallSuspects(subject, workload, observation, isRollout),
})

/** The effect has named the workload. */
export const suspectsOfSymptom = (
  subject: Subject,
  workload: SubjectWorkload,
  observation: Observation,
  symptom: WorkloadSymptom,
): readonly Suspect[] =>
  suspectsOfCause({ ...blameOf(subject, workload), who: 'it' }, explainOutage(outageOf(workload, observation), symptom))

/**
 * Some replica always serves. Unlike a watch of requests, it needs no traffic, and tells the workloads apart if one fault hits several.
 *
 * @param symptom What to ask the diagnosis first, if the cluster does not show how the replicas were lost.
 */
export function availabilityWatch(
  subject: Subject,
  workload: SubjectWorkload,
  symptom?: WorkloadSymptom,
): ExpectationWatch {
  const { kind, name, namespace, model } = workload
  const entry = entryPointsByWorkload(subject).get(model.workload)
  const dependent = entry && entry.workload !== model.workload ? `, which ${entry.name} needs,` : ''
  const status = kind === 'DaemonSet' ? { numberReady: 0 } : { readyReplicas: 0 }
  return {
    type: 'outage',
    workload: model.workload,
    aspect: 'down',
    expect: { never: { kind, metadata: { name, namespace }, status } },
    effect: `${model.name}${dependent} is down`,
    suspects(observation) {
      if (observation.harm?.type === 'stuck') return stallSuspects(subject, workload, observation, false)
      const named = symptom ? suspectsOfSymptom(subject, workload, observation, symptom) : []
      return named.length > 0 ? named : downSuspects(subject, workload, observation)
    },
  }
}

/** Each Pod answers the requests that its Services send to it. */
export function answerWatches(subject: Subject, workload: SubjectWorkload): readonly ExpectationWatch[] {
  const [route] = serviceRoutesOf(subject.world, workload)
  if (!route) return []
  const address = `${route.service.metadata.name}.${workload.namespace}:${route.port.port}`
  const watch = (aspect: Aspect, pod: string, expect: JsonObject): ExpectationWatch => ({
    type: 'outage',
    workload: workload.model.workload,
    aspect,
    expect,
    effect: `the requests to a ${pod} Pod of ${workload.model.name}`,
    suspects: (observation) =>
      observation.symptom ? suspectsOfSymptom(subject, workload, observation, observation.symptom) : [],
  })
  const connects = { always: `answers('${address}')` }
  // The kernel accepts connections for a program that hangs, so only a request shows that.
  const urls = [`http://${address}/`, `https://${address}/`]
  const url = urls.find((one) => answersUsers(subject.world, testSourceOf(one, undefined))) ?? urls[0]
  const responds = `answers('${url}')`
  return [
    watch('stopping', 'stopped', connects),
    watch('starting', 'starting', connects),
    // biome-ignore lint/suspicious/noThenProperty: it is a field of a Check.
    watch('hung', 'hung', { when: `!${responds}`, then: responds, within: '80s' }),
  ]
}
