/**
 * Why the shop could not keep up with the sale. Many settings can be suspect at once, so the world of the failure only
 * suggests candidates. The sale then runs again with the fix of each, and a cause is named only if its fix helps.
 */

import { milliOf } from '../../../engine/api/quantity-units.ts'
import { AUTOSCALERS } from '../../../engine/api/scale-target.ts'
import type { Container, HorizontalPodAutoscaler, Pod } from '../../../engine/api/types.generated.ts'
import { isReadyReplica, nodeOf } from '../../../engine/check/deploy/monitor/workload.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { workloadOf } from '../../../engine/kinds/core/pod/workload-title.ts'
import { type Millis, seconds } from '../../../engine/std/time.ts'
import { type ServerLoad, serverLoads } from '../../../engine/traffic/statistics.ts'
import type { TrialCause } from '../result.ts'
import { MAX_MILLI_CPU, QUERY, SALE, STARTUP } from '../sale-settings.ts'
import { requestedCpu } from '../trials/sale-usage.ts'
import { kubectl, podsBehind, type ShopService, webContainer } from '../trials/shop.ts'
import { workloadsBehind } from '../trials/watch.ts'
import { cpuTargetOf, targetMilliCpu, webAutoscaler } from './autoscaler.ts'
import { about, faultIn, firstCause } from './general.ts'
import { freeCpuInZoneB, SUGGESTED_REQUEST } from './zones.ts'

/** Changes the shop before the sale. */
export type Fix = (world: World) => World

interface Candidate {
  readonly cause: TrialCause
  readonly fix: Fix
}

interface Overload {
  readonly world: World
  readonly autoscaler: HorizontalPodAutoscaler
  readonly pods: readonly Pod[]
  /** The pages that one Pod can serve in a second. */
  readonly capacity: number
}

/** From this share of its capacity, requests queue at a server. */
const BUSY = 0.9
/** It leaves a Pod room for the customers who arrive while the next Pods start. */
const SUGGESTED_MILLI_CPU = 300
/** A fix that does not get the shop through the sale must at least postpone the failure by this much. */
const NOTABLE_GAIN = seconds(30)

const patched = (world: World, resource: string, name: string, spec: object): World =>
  kubectl(world, 'patch', resource, name, '--type=merge', '-p', JSON.stringify({ spec })).world

const inAutoscaler =
  ({ metadata }: HorizontalPodAutoscaler, spec: object): Fix =>
  (world) =>
    patched(world, AUTOSCALERS, metadata.name, spec)

const inPods =
  (change: (spec: Pod['spec']) => object): Fix =>
  (before) =>
    workloadsBehind(before, 'web').reduce(
      (world, { resource, name, spec }) => patched(world, resource, name, { template: { spec: change(spec) } }),
      before,
    )

const inContainer = ({ name }: Container, change: (container: Container) => object): Fix =>
  inPods(({ containers }) => ({
    containers: containers.map((one) => (one.name === name ? { ...one, ...change(one) } : one)),
  }))

function loadsOf(world: World, service: ShopService): readonly ServerLoad[] {
  const workloads = podsBehind(world, service).map(workloadOf)
  return serverLoads(world.traffic!).filter(({ workload }) => workloads.includes(workload))
}

const pendingPod = (pods: readonly Pod[]): Pod | undefined => pods.find((pod) => nodeOf(pod) === '')

/** Zone b has room for few Pods, so a rule that demands an even spread also caps zone a. */
function strictSpread({ world, pods }: Overload): Candidate | undefined {
  const pod = pendingPod(pods)
  if (!pod?.spec.topologySpreadConstraints?.some((rule) => rule.whenUnsatisfiable === 'DoNotSchedule')) return undefined
  const free = freeCpuInZoneB(world)
  const request = requestedCpu(pod)
  if (request <= free) return undefined
  return {
    cause: { says: 'zone-full', values: { pod: pod.metadata.name, request, free } },
    fix: inPods(({ topologySpreadConstraints = [] }) => ({
      topologySpreadConstraints: topologySpreadConstraints.map((rule) => ({
        ...rule,
        whenUnsatisfiable: 'ScheduleAnyway',
        minDomains: undefined,
      })),
    })),
  }
}

/** The Pods always have a request, so only their template tells whether it follows the limit. */
const setsCpuRequest = (world: World, { name }: Container): boolean =>
  workloadsBehind(world, 'web').some(({ spec }) =>
    spec.containers.some((one) => one.name === name && one.resources?.requests?.cpu !== undefined),
  )

function lowLimit({ world, pods, capacity }: Overload): Candidate | undefined {
  const container = webContainer(pods[0]!)
  const limit = milliOf(container.resources?.limits?.cpu)
  if (limit >= MAX_MILLI_CPU) return undefined
  const hasRequest = setsCpuRequest(world, container)
  const values = { limit, capacity, rate: SALE.peakRate, suggested: SUGGESTED_REQUEST }
  return {
    cause: { says: hasRequest ? 'low-cpu-limit' : 'low-cpu-limit-without-request', values },
    fix: inContainer(container, ({ resources }) => ({
      resources: {
        ...resources,
        limits: { ...resources?.limits, cpu: `${MAX_MILLI_CPU}m` },
        requests: hasRequest ? resources?.requests : { ...resources?.requests, cpu: `${SUGGESTED_REQUEST}m` },
      },
    })),
  }
}

function lowMaximum({ autoscaler, pods, capacity }: Overload): Candidate | undefined {
  const { maxReplicas } = autoscaler.spec
  const suggested = 2 * Math.ceil(SALE.peakRate / capacity)
  if (pods.length < maxReplicas || suggested <= maxReplicas) return undefined
  return {
    cause: { says: 'autoscaler-at-maximum', values: { maxReplicas, capacity, rate: SALE.peakRate, suggested } },
    fix: inAutoscaler(autoscaler, { maxReplicas: suggested }),
  }
}

const delayedScaleUp = ({ autoscaler }: Overload): Candidate | undefined =>
  autoscaler.spec.behavior && {
    cause: { says: 'slow-scale-up' },
    fix: inAutoscaler(autoscaler, { behavior: { scaleUp: null } }),
  }

function lateReadiness({ pods }: Overload): Candidate | undefined {
  const container = webContainer(pods[0]!)
  const { initialDelaySeconds = 0, periodSeconds = 0 } = container.readinessProbe ?? {}
  if (seconds(Math.max(initialDelaySeconds, periodSeconds)) <= STARTUP) return undefined
  return {
    cause: { says: 'late-readiness', values: { initialDelaySeconds, periodSeconds } },
    fix: inContainer(container, ({ readinessProbe }) => ({
      readinessProbe: { ...readinessProbe, initialDelaySeconds: 0, periodSeconds: 5 },
    })),
  }
}

function wrongTarget({ autoscaler, pods }: Overload): Candidate | undefined {
  const target = cpuTargetOf(autoscaler)
  const milliCpu = target && targetMilliCpu(target, pods[0]!)
  if (milliCpu !== undefined && milliCpu <= SUGGESTED_MILLI_CPU) return undefined
  const request = requestedCpu(pods[0]!)
  // The advice gives the target as a share of the request.
  if (request === 0) return undefined
  const percent = Math.round((100 * SUGGESTED_MILLI_CPU) / request)
  const values = { suggested: SUGGESTED_MILLI_CPU, percent }
  const resource = { name: 'cpu', target: { type: 'AverageValue', averageValue: `${SUGGESTED_MILLI_CPU}m` } }
  return {
    cause:
      milliCpu === undefined
        ? { says: 'no-cpu-metric', values }
        : { says: 'high-target', values: { ...values, milliCpu } },
    fix: inAutoscaler(autoscaler, { metrics: [{ type: 'Resource', resource }] }),
  }
}

/** A lower target makes up for many mistakes, so it comes last. */
const CANDIDATES = [strictSpread, lowLimit, lowMaximum, delayedScaleUp, lateReadiness, wrongTarget]

/** The first cause whose fix gets the shop through the sale, or else the one whose fix gets it furthest. */
function verifiedCause(overload: Overload, gainOf: (fix: Fix) => Millis): TrialCause | undefined {
  let best: TrialCause | undefined
  let bestGain = NOTABLE_GAIN - 1
  for (const { cause, fix } of CANDIDATES.flatMap((find) => find(overload) ?? [])) {
    const gain = gainOf(fix)
    if (gain === Number.POSITIVE_INFINITY) return cause
    if (gain <= bestGain) continue
    best = cause
    bestGain = gain
  }
  return best
}

/** @param gainOf How much later the sale fails with a fix. Infinite if it no longer fails. */
export function whyOverloaded(world: World, gainOf: (fix: Fix) => Millis): TrialCause | undefined {
  if (loadsOf(world, 'db').some(({ rate, capacity }) => rate > BUSY * capacity))
    return { says: 'database-cpu', values: { milliCpu: SALE.peakRate * QUERY.cpu } }
  const fault = faultIn(world, [AUTOSCALERS])
  const capacity = Math.round(Math.max(0, ...loadsOf(world, 'web').map((load) => load.capacity)))
  if (fault || capacity === 0) return fault
  const pods = podsBehind(world, 'web')
  const autoscaler = webAutoscaler(world)
  if (!autoscaler) {
    const values = { pods: pods.filter(isReadyReplica).length, capacity, rate: SALE.peakRate }
    return BUSY * pods.length * capacity < SALE.peakRate ? { says: 'no-autoscaler', values } : undefined
  }
  const pending = pendingPod(pods)
  const verified = verifiedCause({ world, autoscaler, pods, capacity }, gainOf)
  return verified ?? (pending && firstCause(world, [about('pods', pending)]))
}
