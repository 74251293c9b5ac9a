/** The objects that belong to a workload: its autoscaler, budgets and Services. */

import { scaleTargetTitle } from '../../../api/scale-target.ts'
import { matchesSelector } from '../../../api/selector.ts'
import type {
  Container,
  HorizontalPodAutoscaler,
  PodDisruptionBudget,
  Service,
  ServicePort,
} from '../../../api/types.generated.ts'
import { isForMetrics } from '../../deploy/monitor/routes.ts'
import type { DecodedManifest, Workload } from '../../model/objects/workload.ts'
import { lookupKey } from '../../model/objects/workload.ts'
import type { Target } from './remedy.ts'

export const autoscalerOf = ({ workload, index }: Target): DecodedManifest<HorizontalPodAutoscaler> | undefined =>
  index
    .all<HorizontalPodAutoscaler>('HorizontalPodAutoscaler')
    .find(
      ({ namespace, object }) =>
        scaleTargetTitle(object, namespace) === lookupKey(workload.kind, workload.namespace, workload.name),
    )

/** An autoscaler overrides `spec.replicas`. */
export function minReplicasOf(target: Target): number {
  const autoscaler = autoscalerOf(target)
  return autoscaler ? (autoscaler.object.spec?.minReplicas ?? 1) : target.workload.replicas
}

export const budgetsOf = ({ workload, index }: Target): readonly DecodedManifest<PodDisruptionBudget>[] =>
  index
    .all<PodDisruptionBudget>('PodDisruptionBudget')
    .filter(({ namespace }) => namespace === workload.namespace)
    .filter(({ object }) => object.spec?.selector && matchesSelector(object.spec.selector, workload.labels))

export function selectsLabels({ spec }: Service, labels: Workload['labels']): boolean {
  const matchLabels = spec?.selector ?? {}
  return Object.keys(matchLabels).length > 0 && matchesSelector({ matchLabels }, labels)
}

export const servicesOf = ({ workload, index }: Target): readonly DecodedManifest<Service>[] =>
  index
    .all<Service>('Service')
    .filter(({ namespace, object }) => namespace === workload.namespace && selectsLabels(object, workload.labels))

/** The ports of the workload's Services that carry requests. A port for metrics does not. */
export const requestPortsOf = (target: Target): readonly ServicePort[] =>
  servicesOf(target).flatMap(({ name, object }) =>
    (object.spec?.ports ?? []).filter((port) => !isForMetrics(name, port.name ?? '')),
  )

export const servesRequests = (target: Target): boolean => requestPortsOf(target).length > 0

/** Whether a Service sends requests to the container. */
export function isServed(target: Target, { ports }: Container): boolean {
  const targetPorts = requestPortsOf(target).map(({ port, targetPort }) => targetPort || port)
  // A Service also reaches a port that is not declared.
  if (target.workload.spec.containers.length === 1 && targetPorts.some((port) => typeof port === 'number')) return true
  return (ports ?? []).some((one) => targetPorts.some((port) => port === one.containerPort || port === one.name))
}
