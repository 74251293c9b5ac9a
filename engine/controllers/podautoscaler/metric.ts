/**
 * Evaluates one metric of an autoscaler: fetches it, proposes a replica count, and builds its status.
 *
 * Upstream: pkg/controller/podautoscaler/horizontal.go (computeStatusFor…)
 */
import { goSelector } from '../../api/go-selector.ts'
import type { Selector } from '../../api/selector.ts'
import { selectorText } from '../../api/selector.ts'
import type { MetricSpec, MetricStatus, MetricTarget, MetricValueStatus } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { milliValueOfQuantity, quantityOf, quantityText } from '../../std/quantity.ts'
import {
  externalValue,
  isProblem,
  type Metric,
  objectValue,
  type Problem,
  podSamples,
  resourceSamples,
  type Samples,
} from './measured.ts'
import { byAverage, byShare, byUtilization, byValue, type Circumstances, type Proposal } from './replicas.ts'
import { kindsOf } from './target.ts'

/** The inputs that all metrics share. */
export interface Question {
  readonly view: View
  readonly namespace: string
  readonly selector: Selector
  readonly about: Circumstances
}

export interface Answer {
  readonly replicas: number
  /** The metric's name in conditions and Events. */
  readonly title: string
  readonly status: MetricStatus
}

/** `problem` goes in the condition and the Event. `told` goes in the aggregate error. */
export interface Failure {
  readonly reason: string
  readonly problem: Problem
  readonly told: string
}

export const isFailed = (answer: Answer | Failure): answer is Failure => 'problem' in answer

const milliOf = (amount: string | undefined): number => milliValueOfQuantity(quantityOf(amount ?? '0'))

const amountText = (milli: number): string => quantityText({ amount: milli, exponent: -3, format: 'DecimalSI' })

const averageOf = ({ milli }: Proposal): MetricValueStatus => ({ averageValue: amountText(milli) })

/** Memory is reported in whole bytes. */
const usedOf = (resource: string, { milli, percent }: Proposal): MetricValueStatus => ({
  averageValue:
    resource === 'memory'
      ? quantityText({ amount: Math.trunc(milli / 1000), exponent: 0, format: 'BinarySI' })
      : amountText(milli),
  ...(percent !== undefined && { averageUtilization: percent }),
})

const goText = ({ name, selector }: Metric): string => `${name}(${selector ? goSelector(selector) : 'nil'})`

interface Resource {
  readonly name: string
  readonly target: MetricTarget
  readonly container?: string
}

function propose({ about }: Question, samples: Samples, { name, target, container }: Resource): Proposal | Problem {
  return target.averageValue === undefined
    ? byUtilization(about, samples, target.averageUtilization ?? 0, name, container)
    : byAverage(about, samples, milliOf(target.averageValue), name === 'cpu')
}

function ofResource(question: Question, resource: Resource): Answer | Failure {
  const { view, namespace, selector } = question
  const { name, target, container } = resource
  const samples = resourceSamples(view, namespace, selectorText(selector), name, container)
  const found = isProblem(samples) ? samples : propose(question, samples, resource)
  const isShare = target.averageValue === undefined
  if (isProblem(found)) {
    const problem = `failed to get ${name} ${isShare ? 'utilization' : 'usage'}: ${found}`
    return container === undefined
      ? { reason: 'FailedGetResourceMetric', problem, told: `failed to get ${name} resource metric value: ${problem}` }
      : {
          reason: 'FailedGetContainerResourceMetric',
          problem,
          told: `failed to get ${container} container metric value: ${problem}`,
        }
  }
  const part = container === undefined || !isShare ? 'resource' : 'container resource'
  const title = `${name} ${part}${isShare ? ' utilization (percentage of request)' : ''}`
  const current = usedOf(name, found)
  const status: MetricStatus =
    container === undefined
      ? { type: 'Resource', resource: { name, current } }
      : { type: 'ContainerResource', containerResource: { name, current, container } }
  return { replicas: found.replicas, title, status }
}

function ofPods(question: Question, { metric, target }: NonNullable<MetricSpec['pods']>): Answer | Failure {
  const { view, namespace, selector, about } = question
  const samples = podSamples(view, namespace, selectorText(selector), metric)
  const found = isProblem(samples) ? samples : byAverage(about, samples, milliOf(target.averageValue))
  if (isProblem(found))
    return { reason: 'FailedGetPodsMetric', problem: found, told: `failed to get pods metric value: ${found}` }
  const status: MetricStatus = { type: 'Pods', pods: { metric, current: averageOf(found) } }
  return { replicas: found.replicas, title: `pods metric ${metric.name}`, status }
}

/** Dispatches on the target type, Value or AverageValue. */
function byTarget(about: Circumstances, milli: number, { value, averageValue }: MetricTarget): Proposal | Problem {
  return averageValue === undefined
    ? byValue(about, milli, milliOf(value))
    : byShare(about, milli, milliOf(averageValue))
}

const valueOf = (found: Proposal, { averageValue }: MetricTarget): MetricValueStatus =>
  averageValue === undefined ? { value: amountText(found.milli) } : averageOf(found)

type ObjectSource = NonNullable<MetricSpec['object']>

function placeOf({ view, namespace }: Question, { describedObject: { apiVersion, kind, name } }: ObjectSource): string {
  const served = kindsOf(view, apiVersion, kind)
  if (kind === 'Namespace' && !served?.group) return `namespaces/${namespace}/metrics`
  const plural = served ? [served.plural, served.group].filter(Boolean).join('.') : kind.toLowerCase()
  return `namespaces/${namespace}/${plural}/${name}`
}

function ofObject(question: Question, source: ObjectSource): Answer | Failure {
  const { describedObject, metric, target } = source
  const isShared = target.averageValue !== undefined
  const milli = objectValue(question.view, placeOf(question, source), metric)
  const found = isProblem(milli)
    ? // Upstream's message has its arguments in this order.
      `unable to get metric ${metric.name}: ${describedObject.kind} on ${question.namespace} ${describedObject.name}/${milli}`
    : byTarget(question.about, milli, target)
  if (isProblem(found)) {
    const problem = isShared ? `failed to get ${metric.name} object metric: ${found}` : found
    return {
      reason: 'FailedGetObjectMetric',
      problem: found,
      told: `failed to get object metric value: ${problem}`,
    }
  }
  const status: MetricStatus = {
    type: 'Object',
    object: { metric, current: valueOf(found, target), describedObject },
  }
  const title = isShared ? `external metric ${goText(metric)}` : `${describedObject.kind} metric ${metric.name}`
  return { replicas: found.replicas, title, status }
}

function ofExternal(question: Question, { metric, target }: NonNullable<MetricSpec['external']>): Answer | Failure {
  const { view, namespace, about } = question
  const { name, selector } = metric
  const milli = externalValue(view, namespace, metric)
  const found = isProblem(milli)
    ? `unable to get external metric ${namespace}/${name}/${selector ? goSelector(selector) : 'nil'}: ${milli}`
    : byTarget(about, milli, target)
  if (isProblem(found)) {
    const which = target.averageValue === undefined ? `external metric ${name}` : `${name} external metric`
    const told = `failed to get ${name} external metric value: failed to get ${which}: ${found}`
    return { reason: 'FailedGetExternalMetric', problem: found, told }
  }
  const status: MetricStatus = { type: 'External', external: { metric, current: valueOf(found, target) } }
  return { replicas: found.replicas, title: `external metric ${goText(metric)}`, status }
}

export function answerOf(question: Question, metric: MetricSpec): Answer | Failure {
  const { resource, containerResource, pods, object, external } = metric
  if (resource) return ofResource(question, resource)
  if (containerResource) return ofResource(question, containerResource)
  if (pods) return ofPods(question, pods)
  return object ? ofObject(question, object) : ofExternal(question, external!)
}
