/** Says why a workload has no experiment for an operation, or for a part of it. */
import { podsByWorkload } from '../../../cluster/pod-workloads.ts'
import { type NotApplicable, OPERATION_NAMES, type OperationName } from '../../model/risks/risk-operations.ts'
import { runningWorkloadsOf } from '../experiment/dependents.ts'
import type { Experiment, Subject } from '../experiment/experiment.ts'
import { workloadsOf } from '../experiment/targets.ts'
import { mainContainersOf } from '../unknowns/containers.ts'
import { whyNoLoad } from '../unknowns/growing-load.ts'
import { whyNoZoneLoss } from './node-faults.ts'
import { whyNotScaled } from './scaling.ts'
import { whyNotDrained, whyNotUpdated } from './steps.ts'
import { exposureOf, type Reasons, untriedPartsOf } from './untried-parts.ts'

interface IdleWorkload {
  readonly kind: string
  readonly replicas: number
  readonly hasPods: boolean
}

/** Why a workload is not among the running ones, which get every operation. */
export function whyNotRunning({ kind, replicas, hasPods }: IdleWorkload, operation: OperationName): string {
  if (['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind)) {
    if (hasPods) return 'its Pods did not become ready'
    return replicas === 0 ? 'it has 0 replicas' : 'it has no Pod in the simulated cluster'
  }
  if (operation === 'rollout' || operation === 'bad-release') return `a ${kind} has no rollout`
  if (kind === 'Job' || kind === 'CronJob') return `a ${kind} has no Pod that must stay available`
  return `this is tried on Deployments, StatefulSets and DaemonSets, and it is a ${kind}`
}

const WITHOUT_ZONES =
  'its simulated nodes have no zones; describe yours in kubefold.yaml, as in "cluster: {nodes: [{count: 3, zones: [a, b, c]}]}"'

/** By title. The families leave a workload out by the same functions. */
function reasonsOfRunning(subject: Subject): ReadonlyMap<string, Reasons> {
  const containers = new Map(mainContainersOf(subject).map((one) => [one.workload.model.workload, one]))
  const zoneReason = whyNoZoneLoss(subject)
  return new Map(
    runningWorkloadsOf(subject).map((workload) => {
      const container = containers.get(workload.model.workload)
      const reasons = {
        rollout: whyNotUpdated(workload),
        'bad-release': whyNotUpdated(workload),
        scaling: whyNotScaled(subject, workload),
        drain: whyNotDrained(workload),
        'zone-loss': zoneReason ?? WITHOUT_ZONES,
        load: container && whyNoLoad(subject, container),
      }
      return [workload.model.workload, reasons]
    }),
  )
}

export function notApplicableIn(subject: Subject, experiments: readonly Experiment[]): readonly NotApplicable[] {
  const tried = new Set(experiments.flatMap(({ operation, targets }) => targets.map((one) => `${operation} ${one}`)))
  const running = reasonsOfRunning(subject)
  const parts = new Map(
    runningWorkloadsOf(subject).map((one) => [one.model.workload, untriedPartsOf(exposureOf(subject, one))]),
  )
  const pods = podsByWorkload(subject.world)
  return workloadsOf(subject).flatMap(({ kind, replicas, model: { workload } }) =>
    OPERATION_NAMES.flatMap((operation) => {
      const reasons = tried.has(`${operation} ${workload}`) ? (parts.get(workload) ?? {}) : running.get(workload)
      const reason = reasons
        ? reasons[operation]
        : whyNotRunning({ kind, replicas, hasPods: pods.has(workload) }, operation)
      return reason === undefined ? [] : { workload, operation, reason }
    }),
  )
}
