/**
 * Chooses the Pod to evict under node pressure, and evicts it. Pods that use more than they request go first, then
 * those of lower priority, then those that exceed their request by most.
 *
 * Upstream: pkg/kubelet/eviction/{eviction_manager,helpers}.go
 * Left out: the annotations of the Evicted Event.
 */

import { amountOf, byteQuantity } from '../../../api/quantity-units.ts'
import type { Machine } from '../../machine-state.ts'
import { type NodeContext, recordEvent, storeRecord } from '../../node-context.ts'
import { podDiskBytes } from '../../runtime/node-usage.ts'
import { containerMemory, podMemory, runningContainers } from '../../runtime/usage.ts'
import { podRequests } from '../cm/pod-resources.ts'
import { recordsIn } from '../compact-pod.ts'
import { type PodRecord, withWorker } from '../pod-record.ts'
import { requestSync } from '../pod-worker.ts'
import { containerDiskBytes, isCritical } from './local-storage.ts'
import { bytesOf, settingsOf } from './state.ts'
import { isMemory, type Observation } from './thresholds.ts'
import type { Threshold } from './types.ts'

export const evictablePods = (machine: Machine): readonly PodRecord[] =>
  recordsIn(machine).filter((record) => record.worker.phase === 'syncing' && !isCritical(record))

export const resourceOf = (threshold: Threshold): string => (isMemory(threshold) ? 'memory' : 'ephemeral-storage')

function firstPodToEvict(machine: Machine, threshold: Threshold): PodRecord | undefined {
  const ranked = evictablePods(machine).map((record) => {
    const { memoryBytes, ephemeralBytes } = podRequests(record.pod)
    const excess = isMemory(threshold)
      ? podMemory(record) - memoryBytes
      : podDiskBytes(machine, record) - ephemeralBytes
    // Every Pod uses a little of both, so one without a request always exceeds it.
    return { record, excess, exceeds: Number(excess >= 0), priority: record.pod.spec.priority ?? 0 }
  })
  return ranked.sort((a, b) => b.exceeds - a.exceeds || a.priority - b.priority || b.excess - a.excess)[0]?.record
}

const PAGE = 4096

const inPages = (bytes: number): number => Math.max(1, Math.ceil(bytes / PAGE)) * PAGE

function evictionMessage(machine: Machine, record: PodRecord, threshold: Threshold, observation: Observation): string {
  const resource = resourceOf(threshold)
  const consumer = (subject: string, bytes: number, request: string | number | undefined): string =>
    `${subject} was using ${byteQuantity(inPages(bytes))}, request is ${request ?? 0}, has larger consumption of ${resource}. `
  const podRequest = isMemory(threshold) ? record.pod.spec.resources?.requests?.memory : undefined
  const containers = runningContainers(record).map((running) => {
    const bytes = isMemory(threshold)
      ? containerMemory(running)
      : containerDiskBytes(machine, record, running.container)
    const request = running.spec.resources?.requests?.[resource]
    return inPages(bytes) > amountOf(request) ? consumer(`Container ${running.spec.name}`, bytes, request) : ''
  })
  return [
    `The node was low on resource: ${resource}. `,
    `Threshold quantity: ${byteQuantity(bytesOf(threshold.value, observation.capacity))}, available: ${byteQuantity(observation.available)}. `,
    podRequest === undefined ? '' : consumer(`Pod ${record.pod.metadata.name}`, podMemory(record), podRequest),
    ...containers.toReversed(),
  ].join('')
}

const HARD_EVICTION_GRACE_SECONDS = 1

/** Evicts at most one Pod. PodDisruptionBudgets do not apply. */
export function evictOnePod(ctx: NodeContext, threshold: Threshold, observation: Observation): void {
  const record = firstPodToEvict(ctx.machine, threshold)
  if (!record) return
  const message = evictionMessage(ctx.machine, record, threshold, observation)
  recordEvent(ctx, record.pod, 'Warning', 'Evicted', message)
  const softGrace = Math.min(
    settingsOf(ctx.machine).maxPodGraceSeconds,
    record.pod.spec.terminationGracePeriodSeconds ?? 30,
  )
  const terminating = withWorker(record, {
    phase: 'terminating',
    step: record.worker.step?.kind === 'mounting' ? null : record.worker.step,
    graceSeconds: Math.max(HARD_EVICTION_GRACE_SECONDS, threshold.gracePeriod === undefined ? 0 : softGrace),
    eviction: { reason: 'Evicted', message, isDisruption: true },
  })
  storeRecord(ctx, requestSync(ctx, terminating))
}
