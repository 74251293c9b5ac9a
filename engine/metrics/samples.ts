/**
 * Computes PodMetrics and NodeMetrics from the usage between metrics-server's last two scrapes. A container that
 * started in between is measured from its start, if that window is long enough.
 *
 * Upstream: sigs.k8s.io/metrics-server (pkg/storage)
 * Left out: staggering of scrapes across kubelets.
 */
import type { Node, Pod } from '../api/types.generated.ts'
import { METRICS_PERIOD, metricsPeriodStart } from '../images/request-period.ts'
import { containerNamed } from '../node/kubelet/container-kind.ts'
import type { PodRecord } from '../node/kubelet/pod-record.ts'
import type { ContainerRecord } from '../node/runtime/cri.ts'
import { type Millis, seconds, timestamp } from '../std/time.ts'
import { containerUsage, formatKibibytes, formatNanoCores, type ResourceUsage, sumUsage } from './usage.ts'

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

/** A Pod's record and its node's CPU capacity. */
export interface PodOnNode {
  readonly record: PodRecord
  readonly milliCpu: number
}

/** A sample for each running container, or undefined if any has none yet. */
function containerSamples(
  { record: { pod, runtime, processes }, milliCpu }: PodOnNode,
  firstAt: Millis,
  at: Millis,
): readonly ContainerSample[] | undefined {
  const samples = runtime.containers
    .filter(({ state }) => state === 'running')
    .flatMap((container) => {
      const spec = containerNamed(pod, container.name)
      const window = windowOf(container, firstAt, at)
      if (!spec || window === undefined) return []
      const own = processes.filter((instance) => instance.container === container.id)
      return [{ name: container.name, window, use: containerUsage(spec, own, at - METRICS_PERIOD, milliCpu) }]
    })
  const running = runtime.containers.filter(({ state }) => state === 'running').length
  return running > 0 && samples.length === running ? samples.reverse() : undefined
}

const usageOf = ({ milliCpu, bytes }: ResourceUsage) => ({
  cpu: formatNanoCores(milliCpu),
  memory: formatKibibytes(bytes),
})

const durationText = (window: Millis): string => `${window / 1000}s`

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
      window: durationText(Math.max(...samples.map(({ window }) => window))),
      containers: samples.map(({ name, use }) => ({ name, usage: usageOf(use) })),
    }
  )
}

const MEBIBYTE = 2 ** 20

/** The usage of the operating system, the kubelet and the container runtime. */
export const SYSTEM_USAGE: ResourceUsage = { milliCpu: 42, bytes: 610 * MEBIBYTE }

export function nodeMetrics(node: Node, pods: readonly PodOnNode[], firstAt: Millis, at: Millis, now: Millis) {
  if (at - METRICS_PERIOD < firstAt) return undefined
  const ofPods = pods.flatMap((placed) => (containerSamples(placed, firstAt, at) ?? []).map(({ use }) => use))
  const { milliCpu, bytes } = sumUsage([SYSTEM_USAGE, ...ofPods])
  const usage = usageOf({ milliCpu: Math.min(milliCpu, pods[0]?.milliCpu ?? milliCpu), bytes })
  return {
    kind: 'NodeMetrics',
    apiVersion: GROUP_VERSION,
    metadata: metadataOf(node, now),
    timestamp: timestamp(at),
    window: durationText(METRICS_PERIOD),
    usage,
  }
}
