/**
 * The kubelet's `/metrics/resource`, which metrics-server scrapes.
 *
 * Upstream: pkg/kubelet/metrics/collectors/resource_metrics.go
 */
import { EPOCH, type Millis } from '../../std/time.ts'
import type { ContainerStats, MachineStats, PodStats, Usage } from './kubelet-stats.ts'
import { counter, gauge, type Labels, type MetricFamily, type Sample } from './prometheus.ts'

export const unixSeconds = (at: Millis): number => (EPOCH + at) / 1000

/** Cumulative CPU seconds, rounded to nanoseconds. */
export const coreSeconds = ({ cpuTime }: Usage): number => Math.round(cpuTime * 1e6) / 1e9

const podLabels = ({ pod: { metadata } }: PodStats): Labels => ({
  namespace: metadata.namespace ?? '',
  pod: metadata.name,
})

const STABLE = '[STABLE]'
const ALPHA = '[ALPHA]'

/** Machines have no swap. */
const NO_SWAP = 0

export function resourceMetrics({ pods, now, ...node }: MachineStats): readonly MetricFamily[] {
  const at = EPOCH + now
  const podSamples = (value: (pod: PodStats) => number): readonly Sample[] =>
    pods.map((pod) => ({ labels: podLabels(pod), value: value(pod), at }))
  const containerSamples = (value: (container: ContainerStats) => number, when: { at?: Millis } = { at }) =>
    pods.flatMap((pod) =>
      pod.containers.map((container) => ({
        labels: { ...podLabels(pod), container: container.spec.name },
        value: value(container),
        ...when,
      })),
    )
  const nodeSamples = (value: number): readonly Sample[] => [{ value, at }]
  const cpu = (scope: string) => `${STABLE} Cumulative cpu time consumed by the ${scope} in core-seconds`
  const memory = (scope: string) => `${STABLE} Current working set of the ${scope} in bytes`
  const swap = (what: string) => `${ALPHA} Current ${what} in bytes. Reported only on non-windows systems`
  const startTimeHelp = `${STABLE} Start time of the container since unix epoch in seconds`
  const error = `${STABLE} 1 if there was an error while getting container metrics, 0 otherwise`
  return [
    counter('container_cpu_usage_seconds_total', cpu('container'), containerSamples(coreSeconds)),
    gauge(
      'container_memory_working_set_bytes',
      memory('container'),
      containerSamples(({ bytes }) => bytes),
    ),
    gauge(
      'container_start_time_seconds',
      startTimeHelp,
      containerSamples(({ container }) => unixSeconds(container.startedAt), {}),
    ),
    gauge(
      'container_swap_limit_bytes',
      swap('amount of the container swap limit'),
      containerSamples(() => NO_SWAP),
    ),
    gauge(
      'container_swap_usage_bytes',
      swap('amount of the container swap usage'),
      containerSamples(() => NO_SWAP),
    ),
    counter('node_cpu_usage_seconds_total', cpu('node'), nodeSamples(coreSeconds(node))),
    gauge('node_memory_working_set_bytes', memory('node'), nodeSamples(node.bytes)),
    gauge('node_swap_usage_bytes', swap('swap usage of the node'), nodeSamples(NO_SWAP)),
    counter('pod_cpu_usage_seconds_total', cpu('pod'), podSamples(coreSeconds)),
    gauge(
      'pod_memory_working_set_bytes',
      memory('pod'),
      podSamples(({ bytes }) => bytes),
    ),
    gauge(
      'pod_swap_usage_bytes',
      swap('amount of the pod swap usage'),
      podSamples(() => NO_SWAP),
    ),
    gauge('resource_scrape_error', error, 0),
  ]
}
