/**
 * Converts HorizontalPodAutoscalers between autoscaling/v1 and v2. v1 has only a CPU target, so the other fields
 * round-trip through annotations.
 *
 * Upstream: pkg/apis/autoscaling/v1/conversion.go
 */
import type { KubeObject } from '../../../api/object.ts'
import type {
  AutoscalingV1HorizontalPodAutoscaler,
  HorizontalPodAutoscaler,
  MetricSpec,
  MetricStatus,
  MetricTarget,
} from '../../../api/types.generated.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { processorMetric, USUAL_UTILIZATION } from './defaults.ts'

const PREFIX = 'autoscaling.alpha.kubernetes.io/'
const METRICS = `${PREFIX}metrics`
const BEHAVIOR = `${PREFIX}behavior`
const CURRENT_METRICS = `${PREFIX}current-metrics`
const CONDITIONS = `${PREFIX}conditions`

type Old = AutoscalingV1HorizontalPodAutoscaler
type Fields = Readonly<Record<string, unknown>>

const said = (fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined))

const typeOfTarget = ({ targetAverageUtilization, targetValue }: Fields): MetricTarget['type'] => {
  if (targetAverageUtilization !== undefined) return 'Utilization'
  return targetValue === undefined ? 'AverageValue' : 'Value'
}

type Amounts = Partial<MetricTarget>
type Which = 'target' | 'current'

/**
 * Converts a metric to the flat v1 form that the annotations use. Unknown current values become 0, and unset targets
 * are omitted.
 */
const toOld =
  (which: Which) =>
  (metric: MetricSpec | MetricStatus): Fields => {
    const { type, resource, containerResource, pods, object, external } = metric as MetricSpec
    const zero = which === 'current' ? '0' : undefined
    const amountsOf = (source: object): Amounts => (source as Readonly<Record<Which, Amounts>>)[which]
    const usageOf = (source: NonNullable<MetricSpec['resource']>) => ({
      name: source.name,
      [`${which}AverageUtilization`]: amountsOf(source).averageUtilization,
      [`${which}AverageValue`]: amountsOf(source).averageValue ?? zero,
    })
    return said({
      type,
      resource: resource && said(usageOf(resource)),
      containerResource:
        containerResource && said({ ...usageOf(containerResource), container: containerResource.container }),
      pods:
        pods &&
        said({
          metricName: pods.metric.name,
          [`${which}AverageValue`]: amountsOf(pods).averageValue ?? zero,
          selector: pods.metric.selector,
        }),
      object:
        object &&
        said({
          target: object.describedObject,
          metricName: object.metric.name,
          [`${which}Value`]: amountsOf(object).value ?? '0',
          selector: object.metric.selector,
          averageValue: amountsOf(object).averageValue,
        }),
      external:
        external &&
        said({
          metricName: external.metric.name,
          metricSelector: external.metric.selector,
          [`${which}Value`]: amountsOf(external).value ?? zero,
          [`${which}AverageValue`]: amountsOf(external).averageValue,
        }),
    })
  }

const metricOf = (old: Fields): Fields => said({ name: old.metricName, selector: old.selector ?? old.metricSelector })

const targetOf = (old: Fields): Fields =>
  said({
    type: typeOfTarget(old),
    averageUtilization: old.targetAverageUtilization,
    averageValue: old.targetAverageValue ?? old.averageValue,
    value: old.targetValue,
  })

/** Converts a v1 metric source to v2. */
function sourceFrom(name: string, old: Fields): Fields {
  const target = targetOf(old)
  if (name === 'resource' || name === 'containerResource')
    return said({ name: old.name, container: old.container, target })
  return said({ describedObject: name === 'object' ? old.target : undefined, metric: metricOf(old), target })
}

const currentOf = (old: Fields): Fields =>
  said({
    averageUtilization: old.currentAverageUtilization,
    averageValue: old.currentAverageValue ?? old.averageValue,
    value: old.currentValue,
  })

function statusFrom(name: string, old: Fields): Fields {
  const current = currentOf(old)
  if (name === 'resource' || name === 'containerResource')
    return said({ name: old.name, current, container: old.container })
  return said({ metric: metricOf(old), current, describedObject: name === 'object' ? old.target : undefined })
}

const fromOld =
  <Metric>(sourceOf: (name: string, old: Fields) => Fields) =>
  ({ type, ...sources }: Fields): Metric =>
    ({
      type,
      ...Object.fromEntries(Object.entries(sources).map(([name, old]) => [name, sourceOf(name, old as Fields)])),
    }) as Metric

const isProcessor = ({ resource }: MetricSpec): boolean =>
  resource?.name === 'cpu' && resource.target.averageUtilization !== undefined

/** Converts internal field names to JSON names (`ScaleUp` → `scaleUp`) and drops nulls. */
function asWritten(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(asWritten)
  if (typeof value !== 'object' || value === null) return value
  const fields = Object.entries(value).filter(([, inner]) => inner !== null)
  return Object.fromEntries(fields.map(([name, inner]) => [name[0]!.toLowerCase() + name.slice(1), asWritten(inner)]))
}

/** Returns undefined for invalid JSON. */
function parsed(text: string | undefined): unknown {
  try {
    return text === undefined ? undefined : JSON.parse(text)
  } catch {
    return undefined
  }
}

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Anything but a list of objects is ignored. */
function listIn(text: string | undefined): readonly Fields[] {
  const list = parsed(text)
  return Array.isArray(list) && list.every(isFields) ? list : []
}

function withAnnotations(object: KubeObject, annotations: Fields): KubeObject['metadata'] {
  const { annotations: _, ...metadata } = object.metadata
  return Object.keys(annotations).length > 0 ? { ...metadata, annotations: annotations as never } : metadata
}

export function toFirstVersion(scaler: HorizontalPodAutoscaler): Old {
  const { metrics = [], behavior, ...spec } = scaler.spec!
  const processor = metrics.find(isProcessor)
  const others = metrics.filter((metric) => metric !== processor)
  const target = processor?.resource?.target.averageUtilization
  const { currentMetrics, conditions, ...status } = scaler.status ?? {}
  const used = currentMetrics?.find(({ resource }) => resource?.name === 'cpu')?.resource
  const annotations = said({
    ...scaler.metadata.annotations,
    [METRICS]: others.length > 0 ? JSON.stringify(others.map(toOld('target'))) : undefined,
    [CURRENT_METRICS]: currentMetrics?.length ? JSON.stringify(currentMetrics.map(toOld('current'))) : undefined,
    [CONDITIONS]: conditions?.length ? JSON.stringify(conditions) : undefined,
    [BEHAVIOR]: behavior && JSON.stringify(internalForm('HorizontalPodAutoscalerBehavior', behavior, 'autoscaling.v2')),
  })
  return {
    ...scaler,
    apiVersion: 'autoscaling/v1',
    metadata: withAnnotations(scaler, annotations),
    spec: { ...spec, ...(target !== undefined && { targetCPUUtilizationPercentage: target }) },
    status: {
      currentReplicas: 0,
      desiredReplicas: 0,
      ...status,
      ...(used?.current.averageUtilization !== undefined && {
        currentCPUUtilizationPercentage: used.current.averageUtilization,
      }),
    },
  }
}

const processorStatus = (averageUtilization: number): MetricStatus => ({
  type: 'Resource',
  resource: { name: 'cpu', current: { averageValue: '0', averageUtilization } },
})

export function fromFirstVersion(old: Old): HorizontalPodAutoscaler {
  const {
    [METRICS]: metrics,
    [BEHAVIOR]: behavior,
    [CURRENT_METRICS]: measured,
    [CONDITIONS]: conditions,
    ...annotations
  } = old.metadata.annotations ?? {}
  const { targetCPUUtilizationPercentage: target, ...spec } = old.spec!
  const others = listIn(metrics).map(fromOld<MetricSpec>(sourceFrom))
  const isAlone = target === undefined && others.length === 0
  const processor = isAlone ? USUAL_UTILIZATION : target
  const { currentCPUUtilizationPercentage: used, currentReplicas, ...status } = old.status ?? {}
  const current = listIn(measured).map(fromOld<MetricStatus>(statusFrom))
  const isTold = used === undefined || current.some(({ resource }) => resource?.name === 'cpu')
  const currentMetrics = [...current, ...(isTold ? [] : [processorStatus(used)])]
  const known = listIn(conditions)
  const moves = parsed(behavior)
  return {
    ...old,
    apiVersion: 'autoscaling/v2',
    metadata: withAnnotations(old as unknown as KubeObject, annotations),
    spec: {
      ...spec,
      metrics: [...others, ...(processor === undefined ? [] : [processorMetric(processor)])],
      ...(isFields(moves) && { behavior: asWritten(moves) }),
    },
    status: {
      desiredReplicas: 0,
      ...status,
      ...(currentReplicas && { currentReplicas }),
      currentMetrics: currentMetrics.length > 0 ? currentMetrics : null,
      ...(known.length > 0 && { conditions: known }),
    },
  } as unknown as HorizontalPodAutoscaler
}
