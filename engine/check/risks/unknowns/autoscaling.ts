/** What a workload's HorizontalPodAutoscaler compares, and conditions on what it has done. */
import { milliOf } from '../../../api/quantity-units.ts'
import type { Container } from '../../../api/types.generated.ts'
import { autoscalerOf } from '../../fixes/remedies/related-objects.ts'
import type { SubjectContainer } from './containers.ts'

/** In millicores. A missing request is the limit. It is 0 without either. */
export const cpuRequestOf = ({ resources }: Container): number =>
  milliOf(resources?.requests?.cpu ?? resources?.limits?.cpu)

/** The target of an autoscaler that has no metrics. */
const DEFAULT_UTILIZATION = 80

/** The CPU utilization, in percent, at which the autoscaler keeps the Pods. Undefined if there is no such target. */
export function cpuTargetOf({ target }: SubjectContainer): number | undefined {
  const spec = autoscalerOf(target)?.object.spec
  if (!spec) return undefined
  if (!spec.metrics?.length)
    return (spec as { targetCPUUtilizationPercentage?: number }).targetCPUUtilizationPercentage ?? DEFAULT_UTILIZATION
  return spec.metrics.find(({ resource }) => resource?.name === 'cpu')?.resource?.target?.averageUtilization
}

export const canScaleUp = ({ workload }: SubjectContainer): boolean => workload.maxReplicas > workload.replicas

/** A CEL condition: the workload is meant to have more replicas than it had at first. */
export const isScaledUp = ({ workload: { kind, namespace, name, replicas } }: SubjectContainer): string =>
  `${kind.toLowerCase()}s.exists(w, w.metadata.namespace == '${namespace}' && w.metadata.name == '${name}' && w.spec.replicas > ${replicas})`
