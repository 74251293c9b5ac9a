/**
 * Validation of HorizontalPodAutoscalers: scale target, replica bounds, metrics and behavior.
 *
 * Upstream: pkg/apis/autoscaling/validation/validation.go
 */
import { isNegativeAmount, isPositiveAmount } from '../../../api/amounts.ts'
import { pathSegment } from '../../../api/path-segment.ts'
import type { Problem } from '../../../api/problem.ts'
import type {
  ContainerResourceMetricSource,
  CrossVersionObjectReference,
  ExternalMetricSource,
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerSpec,
  HorizontalPodAutoscalerStatus,
  HPAScalingPolicy,
  HPAScalingRules,
  MetricIdentifier,
  MetricSpec,
  MetricTarget,
  ObjectMetricSource,
  PodsMetricSource,
  ResourceMetricSource,
} from '../../../api/types.generated.ts'
import {
  all,
  at,
  type Check,
  each,
  FINE,
  itemsOf,
  like,
  must,
  need,
  notNegative,
  oneOf,
} from '../../../api/validate/check.ts'
import { dnsLabel } from '../../../api/validate/formats.ts'
import { forbidden, invalid, notSupported, required } from '../../../api/validate/problems.ts'
import { containerResourceName } from '../../../api/validate/resource-names.ts'

/** Every scale target except a ReplicationController needs an API group. */
const groupVersion: Check<CrossVersionObjectReference> = ({ apiVersion = '', kind }, path) => {
  const field = `${path}.apiVersion`
  if (apiVersion.split('/').length > 2)
    return [invalid(field, apiVersion, `unexpected GroupVersion string: ${apiVersion}`)]
  return apiVersion.includes('/') || kind === 'ReplicationController'
    ? FINE
    : [invalid(field, apiVersion, 'apiVersion must specify API group')]
}

const reference = all<CrossVersionObjectReference>(need('kind', like(pathSegment)), need('name', like(pathSegment)))

const positive: Check<string> = must(isPositiveAmount, 'must be positive')

const TARGETS = ['Utilization', 'Value', 'AverageValue']

const target: Check<Partial<MetricTarget>> = (value, path) => {
  const type = value.type ?? ''
  return [
    ...(type ? FINE : [required(`${path}.type`, 'must specify a metric target type')]),
    ...(TARGETS.includes(type)
      ? FINE
      : [invalid(`${path}.type`, type, 'must be either Utilization, Value, or AverageValue')]),
    ...at<Partial<MetricTarget>, 'value'>('value', positive)(value, path),
    ...at<Partial<MetricTarget>, 'averageValue'>('averageValue', positive)(value, path),
    ...at<Partial<MetricTarget>, 'averageUtilization'>(
      'averageUtilization',
      must((share) => share > 0, 'must be greater than 0'),
    )(value, path),
  ]
}

const NOTHING: Partial<MetricTarget> = {}

/** Requires exactly one of `averageValue` and `averageUtilization`. */
function rawOrShare({ averageValue, averageUtilization }: Partial<MetricTarget>, path: string): readonly Problem[] {
  if (averageValue === undefined && averageUtilization === undefined)
    return [required(`${path}.averageUtilization`, 'must set either a target raw value or a target utilization')]
  return averageValue !== undefined && averageUtilization !== undefined
    ? [forbidden(`${path}.averageValue`, 'may not set both a target raw value and a target utilization')]
    : FINE
}

const usage: Check<{ readonly target?: MetricTarget }> = ({ target: wanted = NOTHING }, path) => [
  ...target(wanted, `${path}.target`),
  ...rawOrShare(wanted, `${path}.target`),
]

const resource = all<ResourceMetricSource>(
  need('name', () => FINE, 'must specify a resource name'),
  usage,
)

const containerResource = all<ContainerResourceMetricSource>(
  need('name', containerResourceName, 'must specify a resource name'),
  need('container', like(dnsLabel), 'must specify a container'),
  usage,
)

/** The metric's selector is not validated. */
const identifier: Check<MetricIdentifier> = need('name', like(pathSegment), 'must specify a metric name')

interface Measured {
  readonly metric?: MetricIdentifier
  readonly target?: MetricTarget
}

const measured: Check<Measured> = ({ metric = {} as MetricIdentifier, target: wanted = NOTHING }, path) => [
  ...identifier(metric, `${path}.metric`),
  ...target(wanted, `${path}.target`),
]

const pods: Check<PodsMetricSource> = (value, path) => {
  const isMissing = value.target?.averageValue === undefined
  const said = 'must specify a positive target averageValue'
  return [...measured(value, path), ...(isMissing ? [required(`${path}.target.averageValue`, said)] : FINE)]
}

const total =
  (either: string): Check<Measured> =>
  (value, path) => {
    const { value: whole, averageValue } = value.target ?? NOTHING
    const missing = whole === undefined && averageValue === undefined
    return [...measured(value, path), ...(missing ? [required(`${path}.target.averageValue`, either)] : FINE)]
  }

const totalOfObject = total('must set either a target value or averageValue')
const totalOutside = total('must set either a target value for metric or a per-pod target')

const object: Check<ObjectMetricSource> = (value, path) => [
  ...reference(value.describedObject ?? {}, `${path}.describedObject`),
  ...totalOfObject(value, path),
]

const external: Check<ExternalMetricSource> = (value, path) => {
  const { value: whole, averageValue } = value.target ?? NOTHING
  const both = whole !== undefined && averageValue !== undefined
  const said = 'may not set both a target value for metric and a per-pod target'
  return [...totalOutside(value, path), ...(both ? [forbidden(`${path}.target.value`, said)] : FINE)]
}

/** The source field of each metric type. */
const SOURCES = {
  Object: { field: 'object', check: object },
  External: { field: 'external', check: external },
  Pods: { field: 'pods', check: pods },
  Resource: { field: 'resource', check: resource },
  ContainerResource: { field: 'containerResource', check: containerResource },
} as const

const TYPES = Object.keys(SOURCES).sort()

const metric: Check<MetricSpec> = (value, path) => {
  const type: string = value.type ?? ''
  const field = `${path}.type`
  const strange = notSupported(field, type, TYPES)
  const present = Object.values(SOURCES).filter((source) => value[source.field] !== undefined)
  const [first] = present
  const inside = first ? (first.check as Check<unknown>)(value[first.field], `${path}.${first.field}`) : FINE
  const expected = SOURCES[type as keyof typeof SOURCES]?.field
  const tooMany = present
    .filter((source) => present.length > 1 && source.field !== expected)
    .map((source) => forbidden(`${path}.${source.field}`, 'must populate the given metric source only'))
  if (type === '')
    return [required(field, 'must specify a metric source type'), strange, ...inside, strange, ...tooMany]
  if (!expected) return [strange, ...inside, strange, ...tooMany]
  const isThere = present.some((source) => source.field === expected)
  return [
    ...inside,
    ...(isThere ? FINE : [required(`${path}.${expected}`, 'must populate information for the given metric source')]),
    ...tooMany,
  ]
}

const LONGEST_WINDOW = 3600
const LONGEST_PERIOD = 1800

const aboveZero: Check<number> = must((value) => value > 0, 'must be greater than zero')

const policy: Check<HPAScalingPolicy> = ({ type, value, periodSeconds: period = 0 }, path) => [
  ...oneOf('Percent', 'Pods')(type ?? '', `${path}.type`),
  ...aboveZero(value ?? 0, `${path}.value`),
  ...aboveZero(period, `${path}.periodSeconds`),
  ...must<number>((time) => time <= LONGEST_PERIOD, `must be less than or equal to ${LONGEST_PERIOD}`)(
    period,
    `${path}.periodSeconds`,
  ),
]

const rules = all<HPAScalingRules>(
  at(
    'stabilizationWindowSeconds',
    all(
      must((time) => time >= 0, 'must be greater than or equal to zero'),
      must((time) => time <= LONGEST_WINDOW, `must be less than or equal to ${LONGEST_WINDOW}`),
    ),
  ),
  at('selectPolicy', oneOf('Disabled', 'Max', 'Min')),
  ({ policies }, path) =>
    itemsOf(policies).length > 0 ? FINE : [required(`${path}.policies`, 'must specify at least one Policy')],
  at('policies', each(policy)),
  at(
    'tolerance',
    must((share) => !isNegativeAmount(share), 'must be greater than or equal to 0'),
  ),
)

const LEAST = 'must be greater than or equal to 1'

const bounds: Check<HorizontalPodAutoscalerSpec> = ({ minReplicas: least, maxReplicas: most = 0 }, path) => [
  ...(least !== undefined && least < 1 ? [invalid(`${path}.minReplicas`, least, LEAST)] : FINE),
  ...(most === 0 ? [required(`${path}.maxReplicas`, 'must be set and greater than 0')] : FINE),
  ...(most < 0 ? [invalid(`${path}.maxReplicas`, most, LEAST)] : FINE),
  ...(least !== undefined && most < least
    ? [invalid(`${path}.maxReplicas`, most, 'must be greater than or equal to `minReplicas`')]
    : FINE),
]

const NO_PODS = 'must specify at least one Object or External metric to support scaling to zero replicas'

/** Scaling to zero needs a metric that does not come from Pods. */
const fromZero: Check<HorizontalPodAutoscalerSpec> = ({ minReplicas, metrics }, path) =>
  minReplicas === 0 && !itemsOf(metrics).some(({ type }) => type === 'Object' || type === 'External')
    ? [forbidden(`${path}.metrics`, NO_PODS)]
    : FINE

const spec = all<HorizontalPodAutoscalerSpec>(
  bounds,
  (value, path) => all(reference, groupVersion)(value.scaleTargetRef ?? {}, `${path}.scaleTargetRef`),
  at('metrics', each(metric)),
  fromZero,
  at('behavior', all(at('scaleUp', rules), at('scaleDown', rules))),
)

export const validateAutoscaler = (scaler: HorizontalPodAutoscaler): readonly Problem[] =>
  spec(scaler.spec ?? ({} as HorizontalPodAutoscalerSpec), 'spec')

export const validateStatus = all<Partial<HorizontalPodAutoscalerStatus>>(
  at('currentReplicas', notNegative),
  at('desiredReplicas', notNegative),
)
