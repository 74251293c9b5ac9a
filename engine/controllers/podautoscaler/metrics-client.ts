/**
 * The autoscaler's client for the resource, custom and external metrics APIs. Each is an aggregated API that may not be
 * installed.
 *
 * Upstream: pkg/controller/podautoscaler/metrics/client.go, staging/src/k8s.io/metrics/pkg/client
 */

import type { ResourceName } from '../../api/object.ts'
import { type LabelSelector, selectorOf, selectorText } from '../../api/selector.ts'
import { isFailure } from '../../api/status.ts'
import type { View } from '../../client/controller.ts'
import { own } from '../../std/own.ts'
import { milliValueOfQuantity, quantityOf } from '../../std/quantity.ts'
import { instantOf, type Millis, minutes, seconds } from '../../std/time.ts'

/** One Pod's metric value, in milli-units. */
export interface Sample {
  readonly milli: number
  readonly at: Millis
  /** The measurement window. */
  readonly window: Millis
}

/** By Pod name. */
export type Samples = ReadonlyMap<string, Sample>

/** An error message that matches upstream's. */
export type ErrorMessage = string

export const isErrorMessage = (found: unknown): found is ErrorMessage => typeof found === 'string'

interface PodMetrics {
  readonly metadata: { readonly name: string }
  readonly timestamp: string
  readonly window: string
  readonly containers: readonly { readonly name: string; readonly usage: Readonly<Record<string, string>> }[]
}

interface MetricValue {
  readonly describedObject: { readonly name: string }
  readonly timestamp: string
  readonly windowSeconds?: number
  readonly value: string
}

const STATUS_MESSAGES: Readonly<Record<number, string>> = {
  403: 'unknown',
  404: 'the server could not find the requested resource',
  503: 'the server is currently unable to handle the request',
}

const DEFAULT_STATUS_MESSAGE = 'an error on the server ("unknown") has prevented the request from succeeding'

/** `resourceName` appears in the error if the response has no Status message. */
function getMetrics<Answer>(view: View, path: string, resourceName: ResourceName): Answer | ErrorMessage {
  const { code, body } = view.getAggregated?.(path) ?? { code: 404, body: undefined }
  if (isFailure(body)) return body.message ?? ''
  return code < 400 ? (body as Answer) : `${STATUS_MESSAGES[code] ?? DEFAULT_STATUS_MESSAGE} (get ${resourceName})`
}

interface List<Item> {
  readonly items: readonly Item[]
}

function listMetrics<Item>(
  view: View,
  path: string,
  resourceName: ResourceName,
  api: string,
): readonly Item[] | ErrorMessage {
  const found = getMetrics<List<Item>>(view, path, resourceName)
  if (isErrorMessage(found)) return `unable to fetch metrics from ${api} metrics API: ${found}`
  return found.items.length > 0 ? found.items : `no metrics returned from ${api} metrics API`
}

const milliOf = (amount: string): number => milliValueOfQuantity(quantityOf(amount))

const asQuery = (parameters: Readonly<Record<string, string>>): string => {
  const present = Object.entries(parameters).filter(([, value]) => value !== '')
  return present.length === 0
    ? ''
    : `?${present.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join('&')}`
}

const textOf = (selector: LabelSelector | undefined): string => selectorText(selectorOf(selector ?? {}) ?? [])

/** `30s`, `1m0s`, `14.92s` */
function parseWindow(text: string): Millis {
  const [, minute = '0', second = '0'] = /^(?:(\d+)m)?(?:([\d.]+)s)?$/.exec(text) ?? []
  return minutes(Number(minute)) + seconds(Number(second))
}

/** The usage of one container, or the sum of all. Undefined if a value is missing. */
function usageOf({ containers }: PodMetrics, resource: string, container: string | undefined): number | undefined {
  const counted = container === undefined ? containers : containers.filter(({ name }) => name === container)
  const amounts = counted.map(({ usage }) => own(usage, resource))
  if (amounts.length === 0 || amounts.includes(undefined)) return undefined
  return amounts.reduce((sum, amount) => sum + milliOf(amount!), 0)
}

export function resourceSamples(
  view: View,
  namespace: string,
  selector: string,
  resource: string,
  container: string | undefined,
): Samples | ErrorMessage {
  const path = `/apis/metrics.k8s.io/v1beta1/namespaces/${namespace}/pods${asQuery({ labelSelector: selector })}`
  const found = listMetrics<PodMetrics>(view, path, 'pods.metrics.k8s.io', 'resource')
  if (isErrorMessage(found)) return `unable to get metrics for resource ${resource}: ${found}`
  const samples = new Map<string, Sample>()
  for (const pod of found) {
    const milli = usageOf(pod, resource, container)
    const measured = { at: instantOf(pod.timestamp)!, window: parseWindow(pod.window) }
    if (milli !== undefined) samples.set(pod.metadata.name, { milli, ...measured })
  }
  return samples
}

const CUSTOM = '/apis/custom.metrics.k8s.io/v1beta2'

/** Whether the custom metrics API is registered. */
const hasCustomMetricsApi = (view: View): boolean =>
  view.get('apiservices.apiregistration.k8s.io', 'v1beta2.custom.metrics.k8s.io') !== undefined

const NO_CUSTOM =
  'unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered'

export interface Metric {
  readonly name: string
  readonly selector?: LabelSelector
}

export function podSamples(view: View, namespace: string, selector: string, metric: Metric): Samples | ErrorMessage {
  const query = asQuery({ labelSelector: selector, metricLabelSelector: textOf(metric.selector) })
  const path = `${CUSTOM}/namespaces/${namespace}/pods/*/${metric.name}${query}`
  const found = hasCustomMetricsApi(view) ? listMetrics<MetricValue>(view, path, '', 'custom') : NO_CUSTOM
  if (isErrorMessage(found)) return `unable to get metric ${metric.name}: ${found}`
  return new Map(
    found.map(({ describedObject, timestamp, windowSeconds, value }) => {
      const window = windowSeconds === undefined ? minutes(1) : seconds(windowSeconds)
      return [describedObject.name, { milli: milliOf(value), at: instantOf(timestamp)!, window }]
    }),
  )
}

/** `objectPath` is `namespaces/shop/services/web`, or names the namespace itself. */
export function objectValue(view: View, objectPath: string, metric: Metric): number | ErrorMessage {
  if (!hasCustomMetricsApi(view)) return NO_CUSTOM
  const query = asQuery({ metricLabelSelector: textOf(metric.selector) })
  const found = getMetrics<List<MetricValue>>(view, `${CUSTOM}/${objectPath}/${metric.name}${query}`, '')
  if (isErrorMessage(found)) return `unable to fetch metrics from custom metrics API: ${found}`
  const [only, ...others] = found.items
  return only && others.length === 0
    ? milliOf(only.value)
    : `unable to fetch metrics from custom metrics API: the custom metrics API server returned ${found.items.length} results when we asked for exactly one`
}

/** The sum over all series that match. */
export function externalValue(view: View, namespace: string, { name, selector }: Metric): number | ErrorMessage {
  const query = asQuery({ labelSelector: textOf(selector) })
  const path = `/apis/external.metrics.k8s.io/v1beta1/namespaces/${namespace}/${name}${query}`
  const found = listMetrics<MetricValue>(view, path, `${name}.external.metrics.k8s.io`, 'external')
  return isErrorMessage(found) ? found : found.reduce((sum, { value }) => sum + milliOf(value), 0)
}
