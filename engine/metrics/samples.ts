/**
 * Computes PodMetrics and NodeMetrics from the usage between metrics-server's last two scrapes. A container that
 * started in between is measured from its start, if that window is long enough.
 *
 * Upstream: sigs.k8s.io/metrics-server (pkg/storage)
 * Left out: staggering of scrapes across kubelets.
 */
import type { Node, Pod } from '../api/types.generated.ts'
import { METRICS_PERIOD, metricsPeriodStart } from '../images/request-period.ts'
import { recordsIn } from '../node/kubelet/compact-pod.ts'
import type { PodRecord } from '../node/kubelet/pod-record.ts'
import type { Machine } from '../node/machine-state.ts'
import type { ContainerRecord } from '../node/runtime/cri.ts'
import { runningContainers } from '../node/runtime/usage.ts'
import { type Millis, seconds, timestamp } from '../std/time.ts'
import {
  containerUsage,
  formatKibibytes,
  formatNanoCores,
  type ResourceUsage,
  sumUsage,
  systemUsageOf,
  withinCapacity,
} from './usage.ts'

const MIN_WINDOW = seconds(10)

/** The time of the latest scrape, or undefined before the first. */
export const lastScrapeAt = (firstAt: Millis, now: Millis): Millis | undefined =>
  metricsPeriodStart(now) >= firstAt ? metricsPeriodStart(now) : undefined

/** A container's measurement window, or undefined if it is too short. */
function windowOf({ startedAt }: ContainerRecord, firstAt: Millis, at: Millis): Millis | undefined {
  const before = at - METRICS_PERIOD
  if (startedAt <= before) return before >= firstAt ? METRICS_PERIOD : undefined
  return at - startedAt >= MIN_WINDOW ? at - startedAt : undefined
}

interface ContainerSample {
  readonly name: string
  readonly window: Millis
  readonly use: ResourceUsage
}

/** A Pod's record and its machine. */
export interface PodOnNode {
  readonly record: PodRecord
  readonly machine: Machine
}

/** A sample for each running container, or undefined if any has none yet. */
function containerSamples(
  { record, machine }: PodOnNode,
  firstAt: Millis,
  at: Millis,
): readonly ContainerSample[] | undefined {
  const running = runningContainers(record)
  const samples = running.flatMap((one) => {
    const window = windowOf(one.container, firstAt, at)
    return window === undefined
      ? []
      : { name: one.spec.name, window, use: containerUsage(machine, one, at - METRICS_PERIOD) }
  })
  return running.length > 0 && samples.length === running.length ? samples.reverse() : undefined
}

const usageOf = ({ milliCpu, bytes }: ResourceUsage) => ({
  cpu: formatNanoCores(milliCpu),
  memory: formatKibibytes(bytes),
})

const windowText = (window: Millis): string => `${window / 1000}s`

const metadataOf = ({ metadata }: Pod | Node, now: Millis) => ({
  name: metadata.name,
  ...(metadata.namespace !== undefined && { namespace: metadata.namespace }),
  creationTimestamp: timestamp(now),
  ...(metadata.labels && { labels: metadata.labels }),
})

export const GROUP_VERSION = 'metrics.k8s.io/v1beta1'

export function podMetrics(placed: PodOnNode, firstAt: Millis, at: Millis, now: Millis) {
  const samples = containerSamples(placed, firstAt, at)
  return (
    samples && {
      kind: 'PodMetrics',
      apiVersion: GROUP_VERSION,
      metadata: metadataOf(placed.record.pod, now),
      timestamp: timestamp(at),
      window: windowText(Math.max(...samples.map(({ window }) => window))),
      containers: samples.map(({ name, use }) => ({ name, usage: usageOf(use) })),
    }
  )
}

export function nodeMetrics(node: Node, machine: Machine, firstAt: Millis, at: Millis, now: Millis) {
  if (at - METRICS_PERIOD < firstAt) return undefined
  const ofPods = recordsIn(machine).flatMap((record) => containerSamples({ record, machine }, firstAt, at) ?? [])
  const usage = usageOf(withinCapacity(machine, sumUsage([systemUsageOf(machine), ...ofPods.map(({ use }) => use)])))
  return {
    kind: 'NodeMetrics',
    apiVersion: GROUP_VERSION,
    metadata: metadataOf(node, now),
    timestamp: timestamp(at),
    window: windowText(METRICS_PERIOD),
    usage,
  }
}
