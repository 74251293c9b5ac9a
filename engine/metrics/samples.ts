/**
 * Computes PodMetrics and NodeMetrics from the usage between metrics-server's last two scrapes. A container that
 * started in between is measured from its start, if that window is long enough.
 *
 * Upstream: sigs.k8s.io/metrics-server (pkg/storage)
 * Left out: staggering of scrapes across kubelets.
 */
import type { Node, Pod } from '../api/types.generated.ts'
import { PERIOD, periodOf } from '../images/request-period.ts'
import { containerNamed } from '../node/kubelet/container-kind.ts'
import type { PodRecord } from '../node/kubelet/pod-record.ts'
import type { ContainerRecord } from '../node/runtime/runtime.ts'
import { type Millis, seconds, timestamp } from '../std/time.ts'
import { cpuText, memoryText, sumOfUse, type Use, useOfContainer } from './use.ts'

const LEAST_WINDOW = seconds(10)

/** The time of the latest scrape, or undefined before the first. */
export const askedAt = (firstAt: Millis, now: Millis): Millis | undefined =>
  periodOf(now) >= firstAt ? periodOf(now) : undefined

/** A container's measurement window, or undefined if it is too short. */
function windowOf({ startedAt }: ContainerRecord, firstAt: Millis, at: Millis): Millis | undefined {
  const before = at - PERIOD
  if (startedAt <= before) return before >= firstAt ? PERIOD : undefined
  return at - startedAt >= LEAST_WINDOW ? at - startedAt : undefined
}

interface Measured {
  readonly name: string
  readonly window: Millis
  readonly use: Use
}

/** A Pod's record and its node's CPU capacity. */
export interface PlacedPod {
  readonly record: PodRecord
  readonly milliCpu: number
}

/** A sample for each running container, or undefined if any has none yet. */
function measuredIn(
  { record: { pod, runtime, processes }, milliCpu }: PlacedPod,
  firstAt: Millis,
  at: Millis,
): readonly Measured[] | undefined {
  const measured = runtime.containers
    .filter(({ state }) => state === 'running')
    .flatMap((container) => {
      const spec = containerNamed(pod, container.name)
      const window = windowOf(container, firstAt, at)
      if (!spec || window === undefined) return []
      const own = processes.filter((instance) => instance.container === container.id)
      return [{ name: container.name, window, use: useOfContainer(spec, own, at - PERIOD, milliCpu) }]
    })
  const running = runtime.containers.filter(({ state }) => state === 'running').length
  return running > 0 && measured.length === running ? measured.reverse() : undefined
}

const usageOf = ({ milliCpu, bytes }: Use) => ({ cpu: cpuText(milliCpu), memory: memoryText(bytes) })

const durationText = (window: Millis): string => `${window / 1000}s`

const headOf = ({ metadata }: Pod | Node, now: Millis) => ({
  name: metadata.name,
  ...(metadata.namespace !== undefined && { namespace: metadata.namespace }),
  creationTimestamp: timestamp(now),
  ...(metadata.labels && { labels: metadata.labels }),
})

export const GROUP_VERSION = 'metrics.k8s.io/v1beta1'

export function podMetrics(placed: PlacedPod, firstAt: Millis, at: Millis, now: Millis) {
  const measured = measuredIn(placed, firstAt, at)
  return (
    measured && {
      kind: 'PodMetrics',
      apiVersion: GROUP_VERSION,
      metadata: headOf(placed.record.pod, now),
      timestamp: timestamp(at),
      window: durationText(Math.max(...measured.map(({ window }) => window))),
      containers: measured.map(({ name, use }) => ({ name, usage: usageOf(use) })),
    }
  )
}

const MEBIBYTE = 2 ** 20

/** The usage of the operating system, the kubelet and the container runtime. */
export const SYSTEM: Use = { milliCpu: 42, bytes: 610 * MEBIBYTE }

export function nodeMetrics(node: Node, pods: readonly PlacedPod[], firstAt: Millis, at: Millis, now: Millis) {
  if (at - PERIOD < firstAt) return undefined
  const ofPods = pods.flatMap((placed) => (measuredIn(placed, firstAt, at) ?? []).map(({ use }) => use))
  const { milliCpu, bytes } = sumOfUse([SYSTEM, ...ofPods])
  const usage = usageOf({ milliCpu: Math.min(milliCpu, pods[0]?.milliCpu ?? milliCpu), bytes })
  return {
    kind: 'NodeMetrics',
    apiVersion: GROUP_VERSION,
    metadata: headOf(node, now),
    timestamp: timestamp(at),
    window: durationText(PERIOD),
    usage,
  }
}
