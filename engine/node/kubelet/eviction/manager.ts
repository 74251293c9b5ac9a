/**
 * The eviction manager: sets MemoryPressure and DiskPressure, reclaims disk space, evicts one Pod at a time, and refuses
 * new Pods under pressure. Upstream measures every ten seconds. Here, a measurement is scheduled only for the first of
 * those instants at which it would have an effect.
 *
 * Upstream: pkg/kubelet/eviction/eviction_manager.go
 * Left out: PIDPressure; the repetition of EvictionThresholdMet while nothing is left to reclaim.
 */

import type { Pod } from '../../../api/types.generated.ts'
import { MEMORY_PRESSURE_TAINT } from '../../../api/well-known-names.ts'
import type { RegistryImage } from '../../../images/registry/image-content.ts'
import { qualityOfService } from '../../../kinds/core/pod/qos.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { hasSorted } from '../../../std/sorted.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import type { Machine } from '../../machine-state.ts'
import { type NodeContext, recordEvent, scheduleAt } from '../../node-context.ts'
import { nodeReference, updateNodeStatus } from '../../node-registration.ts'
import { freeDisk, hasLimitedCapacity } from '../../runtime/node-usage.ts'
import { recordsIn } from '../compact-pod.ts'
import { type Failure, isFinished } from '../pod-record.ts'
import { evictablePods, evictOnePod, resourceOf } from './evict-pod.ts'
import {
  canReclaimDisk,
  collectImages,
  detectImages,
  IMAGE_GC_PERIOD,
  imageGcDueAt,
  reclaimDisk,
} from './garbage-collection.ts'
import { isCritical } from './local-storage.ts'
import { runOomKiller } from './oom-killer.ts'
import { pressureOn, settingsOf, UNPACKED_RATIO } from './state.ts'
import { isMemory, keyOf, type Observations, observe, pressureTypeOf, thresholdsMet } from './thresholds.ts'
import type { EvictionState, Pressure, Threshold } from './types.ts'

const MONITORING_INTERVAL: Millis = seconds(10)

/** After an eviction, the manager measures again as soon as the Pod is cleaned up. */
const CLEANUP_POLL_INTERVAL: Millis = seconds(1)

/** The current state, with its image records up to date. */
function stateOf({ machine, env: { now } }: NodeContext): EvictionState {
  const { startedAt } = machine.kubelet
  const old = machine.eviction
  if (old?.startedAt === startedAt) return { ...old, images: detectImages(machine, old.images, now) }
  const images = detectImages(machine, {}, now, startedAt)
  return { startedAt, observed: {}, conditions: [], images, imageGcFailures: 0 }
}

function storeState(ctx: NodeContext, state: EvictionState | undefined): void {
  const { eviction: old, ...machine } = ctx.machine
  if (!jsonEquals(old, state)) ctx.machine = state ? { ...machine, eviction: state } : machine
}

const graceEndsAt = (state: EvictionState, threshold: Threshold): Millis =>
  (getOwn(state.observed, keyOf(threshold)) ?? 0) + (threshold.gracePeriod ?? 0)

const isEvicting = (machine: Machine): boolean =>
  recordsIn(machine).some((record) => record.worker.eviction?.isDisruption && !isFinished(record))

/** The first instant of a periodic task that is after now and not before `from`. */
function nextRun({ machine, env }: NodeContext, period: Millis, from: Millis): Millis {
  const { startedAt } = machine.kubelet
  return startedAt + Math.ceil((Math.max(from, env.now + 1) - startedAt) / period) * period
}

/** The next time at which a measurement would change something, or infinity. */
function nextMeasurement(ctx: NodeContext, state: EvictionState, observations: Observations): Millis {
  const { machine, env } = ctx
  const met = thresholdsMet(machine, state, observations)
  const times = state.conditions.flatMap(({ endsAt }) => endsAt ?? [])
  if (!jsonEquals(met.map(keyOf).sort(), Object.keys(state.observed).sort())) times.push(env.now)
  const canAct = (threshold: Threshold): boolean =>
    !isEvicting(machine) &&
    (evictablePods(machine).length > 0 || (!isMemory(threshold) && canReclaimDisk(machine, state, env.now)))
  const pending = met.filter((threshold) => keyOf(threshold) in state.observed && canAct(threshold))
  const graceEnds = pending.map((threshold) => graceEndsAt(state, threshold))
  const imageGc = imageGcDueAt(machine, state, env.now)
  return Math.min(
    ...times.map((time) => nextRun(ctx, MONITORING_INTERVAL, time)),
    ...graceEnds.map((time) => nextRun(ctx, time <= env.now ? CLEANUP_POLL_INTERVAL : MONITORING_INTERVAL, time)),
    imageGc === undefined ? Number.POSITIVE_INFINITY : nextRun(ctx, IMAGE_GC_PERIOD, imageGc),
  )
}

/**
 * Whether more than half of the memory or disk is used. The manager then keeps its state, so that usage is checked
 * after every event on the machine.
 */
const isHalfFull = (observations: Observations): boolean =>
  Object.values(observations).some(({ available, capacity }) => available < capacity / 2)

/** Runs the OOM killer and schedules the next measurement, after any fact that may have changed the machine's usage. */
export function checkUsage(ctx: NodeContext): void {
  runOomKiller(ctx)
  if (!hasLimitedCapacity(ctx.machine)) return
  const { kubelet } = ctx.machine
  const state = stateOf(ctx)
  const observations = observe(ctx.machine)
  const next =
    kubelet.running && ctx.machine.runtimeUp ? nextMeasurement(ctx, state, observations) : Number.POSITIVE_INFINITY
  if (next < (state.dueAt ?? Number.POSITIVE_INFINITY)) {
    scheduleAt(ctx, next, { type: 'resources/measured', at: next })
    storeState(ctx, { ...state, dueAt: next })
    return
  }
  const isNeeded =
    kubelet.resources || state.dueAt !== undefined || state.conditions.length > 0 || isHalfFull(observations)
  storeState(ctx, isNeeded ? state : undefined)
}

/** A condition lasts for the transition period after the last measurement that met a threshold. */
function conditionsAfter(ctx: NodeContext, old: readonly Pressure[], met: readonly Threshold[]): readonly Pressure[] {
  const { now } = ctx.env
  const endsAt = now - MONITORING_INTERVAL + settingsOf(ctx.machine).transitionPeriod
  return (['MemoryPressure', 'DiskPressure'] as const).flatMap((type): readonly Pressure[] => {
    if (met.some((threshold) => pressureTypeOf(threshold) === type)) return [{ type }]
    const before = old.find((pressure) => pressure.type === type)
    return before && (before.endsAt ?? endsAt) > now ? [{ endsAt, ...before }] : []
  })
}

/** Frees what the node itself can, and evicts a Pod if that is not enough. */
function reclaim(ctx: NodeContext, state: EvictionState, threshold: Threshold, observations: Observations): void {
  const message = `Attempting to reclaim ${resourceOf(threshold)}`
  recordEvent(ctx, nodeReference(ctx), 'Warning', 'EvictionThresholdMet', message)
  if (!isMemory(threshold)) reclaimDisk(ctx, state)
  const stillMet = thresholdsMet(ctx.machine, state, observe(ctx.machine))
  if (stillMet.some((one) => keyOf(one) === keyOf(threshold)))
    evictOnePod(ctx, threshold, observations[threshold.signal])
}

export function onResourcesMeasured(ctx: NodeContext, when: Millis): void {
  const { kubelet, runtimeUp } = ctx.machine
  const { dueAt, ...old } = stateOf(ctx)
  if (dueAt !== when) return
  storeState(ctx, old)
  if (!kubelet.running || !runtimeUp) return
  const isImageGcDue = (when - kubelet.startedAt) % IMAGE_GC_PERIOD === 0
  const imageGcFailures = isImageGcDue ? collectImages(ctx, old) : old.imageGcFailures
  const observations = observe(ctx.machine)
  const met = thresholdsMet(ctx.machine, old, observations)
  const observed = Object.fromEntries(met.map(keyOf).map((key) => [key, getOwn(old.observed, key) ?? when]))
  const state = { ...old, observed, imageGcFailures, conditions: conditionsAfter(ctx, old.conditions, met) }
  storeState(ctx, state)
  const due = met.find((threshold) => graceEndsAt(state, threshold) <= when)
  if (due && !isEvicting(ctx.machine)) reclaim(ctx, state, due, observations)
  if (typesOf(state.conditions) !== typesOf(old.conditions)) updateNodeStatus(ctx)
}

const typesOf = (conditions: readonly Pressure[]): string => conditions.map(({ type }) => type).join(' ')

const toleratesMemoryPressure = ({ spec }: Pod): boolean =>
  (spec.tolerations ?? []).some(
    ({ key, effect, operator, value }) =>
      (!key || key === MEMORY_PRESSURE_TAINT) &&
      (!effect || effect === 'NoSchedule') &&
      (operator === 'Exists' || !value),
  )

/** Memory pressure keeps out BestEffort Pods, and disk pressure all Pods. Critical Pods are always admitted. */
export function pressureFailure(machine: Machine, pod: Pod): Failure | undefined {
  const types = typesOf(pressureOn(machine))
  if (types === '' || isCritical({ pod })) return undefined
  if (types === 'MemoryPressure' && (qualityOfService(pod) !== 'BestEffort' || toleratesMemoryPressure(pod)))
    return undefined
  return { reason: 'Evicted', message: `The node had condition: [${types}]. ` }
}

/**
 * Returns containerd's error if the disk has no room for an image. Image sizes are ignored on a machine with
 * `isStandIn`, which represents a node of the user's real cluster.
 */
export function pullSpaceError(machine: Machine, image: RegistryImage, name: string): string | undefined {
  if (
    machine.isStandIn ||
    hasSorted(machine.images, image.digest) ||
    image.sizeBytes * UNPACKED_RATIO <= freeDisk(machine)
  )
    return undefined
  const file = `/var/lib/containerd/io.containerd.content.v1.content/ingest/${image.digest.slice('sha256:'.length)}/data`
  return `failed to pull and unpack image "${name}": failed to copy: write ${file}: no space left on device`
}
