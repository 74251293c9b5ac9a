/**
 * Tells whether the requests of a source fail in every real run, or only by chance. Chance decides two things.
 *
 * The first is a race with a Pod that starts or stops. A real kube-proxy follows a change after anything from a few
 * milliseconds to 1.3 seconds, and a run has only one of these schedules, so it is also observed at both extremes.
 * Failures are certain if they remain with the fastest and the slowest kube-proxy. Otherwise the requests may fail, if
 * they do in the run or with the slowest kube-proxy, or if a server closes a kept connection of a source without retries.
 *
 * The second is where kept connections land. While only some Pods fail, a few connections can hit or miss them.
 *
 * Some races are lost most of the time. In a rollout, kube-proxy has just added the new Pod, and waits for a second
 * before it changes its rules again.
 *
 * A preStop sleep of two seconds or more outlasts the delay of kube-proxy. At a low rate, it is also chance whether a
 * Pod that stops is handling a request.
 *
 * Left out: the delays of Ingress controllers and load balancers, which count as certain.
 */
import type { Fact } from '../../../cluster/fact.ts'
import { PROXY_MIN_SYNC_PERIOD } from '../../../cluster/latency.ts'
import { failsWithProxyCache, hasDeadEndpoint, isProxyCurrent } from '../../../cluster/traffic/observer/other-proxy.ts'
import {
  advanceSlowestProxy,
  newSlowestProxy,
  type SlowestProxy,
} from '../../../cluster/traffic/observer/slowest-proxy.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { appendListSize, entryAt } from '../../../std/append-list.ts'
import { sum } from '../../../std/lists.ts'
import { hasOwn } from '../../../std/own.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { sourceClientOf } from '../../../traffic/clients.ts'
import type { TrafficReason } from '../../../traffic/graph.ts'
import { connectedHandlers } from '../../../traffic/keep-alive.ts'
import { failedShareOf, type Outcome } from '../../../traffic/outcome.ts'
import { clientResponseOf, newEvaluation } from '../../../traffic/responses.ts'
import type { TrafficSource } from '../../../traffic/settings.ts'
import { type SourceState, sourceClientId, sourceNamed } from '../../../traffic/state.ts'
import { summarize } from '../../../traffic/statistics.ts'
import type { TrafficResult } from '../../model/runs/run-metrics.ts'
import { TICK } from '../../model/runs/simulated-time.ts'

/** Requests arrive at random. If this many are expected to fail, at least one does in 95 % of real runs. */
const CERTAIN_COUNT = 3

/** If fewer are expected to fail, none does in 95 % of real runs. */
export const NEGLIGIBLE_COUNT = 0.05

/** What a request meets at a Pod that has stopped. */
const RACE_REASONS: readonly TrafficReason[] = ['refused', 'unreachable', 'proxy-down']

/** What a request meets on a connection that is open already. */
const SILENT_REASONS: readonly TrafficReason[] = ['hung', 'unreachable']

interface SourceRaces {
  /** The requests that would have failed with any kube-proxy, without aborted ones. Infinite if no race explains them. */
  readonly unavoidable: number
  /** The start of a present period of such failures. It is in the future while the slowest kube-proxy would still avoid them. */
  readonly since?: Millis | undefined
  /** Requests have failed in the run, or would have with the slowest kube-proxy. */
  readonly isLost?: true
  /** They have, or would have with their connections on other Pods. */
  readonly dependsOnConnections?: true
}

export interface Races {
  readonly slowestProxy: SlowestProxy
  readonly sources: Map<string, SourceRaces>
}

const NO_FAILURES: SourceRaces = { unavoidable: 0 }
const CERTAIN: SourceRaces = { unavoidable: Number.POSITIVE_INFINITY }

/** kube-proxy waits for up to its `minSyncPeriod`. On real nodes, the EndpointSlice controller and the sync itself added up to 300 ms. */
const LONGEST_PROXY_DELAY: Millis = PROXY_MIN_SYNC_PERIOD + 300

/** A real kubelet notices that a container has started only at its next relist. */
const LONGEST_STATUS_DELAY: Millis = seconds(1)

export const newRaces = (world: World): Races => ({
  slowestProxy: newSlowestProxy(world, LONGEST_PROXY_DELAY),
  sources: new Map(),
})

export const copyOfRaces = ({ slowestProxy, sources }: Races): Races => ({
  slowestProxy: { ...slowestProxy, pending: [...slowestProxy.pending] },
  sources: new Map(sources),
})

/** The EndpointSlice controller takes up to a `TICK` as well. A period that outlasts kube-proxy's delay is an outage, whatever the rate. */
function withPeriodEnded({ traffic, now }: World, name: string, { since, ...races }: SourceRaces): SourceRaces {
  if (since === undefined || now - since <= TICK) return races
  if (now - since > PROXY_MIN_SYNC_PERIOD) return CERTAIN
  const failed = summarize(traffic!, name, since, now).causes.filter(({ cause }) => cause.reason !== 'aborted')
  return { ...races, unavoidable: races.unavoidable + sum(failed.map(({ count }) => count)) }
}

const reasonsIn = (outcome: Outcome): readonly TrafficReason[] =>
  outcome.filter(({ isFailed }) => isFailed).map(({ cause }) => cause!.reason)

function presentReasonsOf({ intervals }: SourceState): readonly TrafficReason[] {
  if (appendListSize(intervals) === 0) return []
  const { rate, outcome } = entryAt(intervals, appendListSize(intervals) - 1)
  return rate > 0 ? reasonsIn(outcome) : []
}

/** Whether some Pods fail, and the few kept connections of the source can miss all of them. */
function dependsOnConnections({ traffic }: World, source: TrafficSource, reasons: readonly TrafficReason[]): boolean {
  const connections = source.keepAlive?.connections
  const client = connections !== undefined && source.rate > 0 && sourceClientOf(traffic!.graph, source)
  if (!client || !reasons.every((reason) => reason === 'hung' || RACE_REASONS.includes(reason))) return false
  const { outcome } = clientResponseOf(newEvaluation({ ...traffic!, pools: {} }), client)
  const chanceOfMissing = (1 - failedShareOf(outcome)) ** connections
  const canBeHit = [...reasons, ...reasonsIn(outcome)].some((reason) => SILENT_REASONS.includes(reason))
  return (reasons.length > 0 || canBeHit) && chanceOfMissing >= NEGLIGIBLE_COUNT
}

/** A late kube-proxy also helps: it has yet to add a Pod that is Ready before it listens. */
function firstFailureWith({ pending, cache }: SlowestProxy, world: World, source: TrafficSource): Millis {
  const lastChange = pending.at(-1)
  return !lastChange || failsWithProxyCache(world, cache, source) ? world.now : lastChange.due + LONGEST_STATUS_DELAY
}

/** A request can be sent on a kept connection just as its server closes it, however gracefully. Only a retry saves it. */
function hasLostConnection(before: World, { traffic }: World, { name, rate, retries }: TrafficSource): boolean {
  const pool = before.traffic?.pools[sourceClientId(name)]
  if (!pool || rate === 0 || retries) return false
  return connectedHandlers(pool).some((handler) => !hasOwn(traffic!.graph.handlers, handler))
}

function observeSource(world: World, state: SourceState, before: SourceRaces, slowest: SlowestProxy): SourceRaces {
  const { source } = state
  const reasons = presentReasonsOf(state)
  if (dependsOnConnections(world, source, reasons))
    return { ...withPeriodEnded(world, source.name, before), isLost: true, dependsOnConnections: true }
  if (reasons.some((reason) => !RACE_REASONS.includes(reason))) return CERTAIN
  if (reasons.length === 0) {
    const races = withPeriodEnded(world, source.name, before)
    if (races.isLost || source.rate === 0 || slowest.pending.length === 0) return races
    const isLost = hasDeadEndpoint(world, slowest.cache) && failsWithProxyCache(world, slowest.cache, source)
    return isLost ? { ...races, isLost } : races
  }
  const isUnavoidable = isProxyCurrent(world) || failsWithProxyCache(world, storeOf(world), source)
  if (!isUnavoidable) return { ...withPeriodEnded(world, source.name, before), isLost: true }
  const since = before.since ?? firstFailureWith(slowest, world, source)
  return world.now - since > PROXY_MIN_SYNC_PERIOD ? CERTAIN : { ...before, since, isLost: true }
}

export function observeRaces({ slowestProxy, sources }: Races, before: World, world: World, fact: Fact): void {
  const latestChange = slowestProxy.pending.at(-1)
  advanceSlowestProxy(slowestProxy, world)
  const haveSlicesChanged = slowestProxy.pending.length > 0 && slowestProxy.pending.at(-1) !== latestChange
  const isMeasured = fact.type === 'traffic/due' || world.traffic?.at !== before.traffic?.at
  if (!haveSlicesChanged && !isMeasured) return
  for (const state of world.traffic?.sources ?? []) {
    const races = sources.get(state.source.name) ?? NO_FAILURES
    // A new EndpointSlice can end a period of unavoidable failures. Anything else shows in the next measurement.
    if (races.unavoidable >= CERTAIN_COUNT || (!isMeasured && races.since === undefined)) continue
    const observed = observeSource(world, state, races, slowestProxy)
    const isLost = hasLostConnection(before, world, state.source)
    sources.set(state.source.name, isLost ? { ...observed, isLost } : observed)
  }
}

/** What decides whether requests of the source fail. Undefined if they do in every real run, or in none. */
export function chanceOf({ sources }: Races, world: World, name: string): TrafficResult['mayFail'] {
  const races = withPeriodEnded(world, name, sources.get(name) ?? NO_FAILURES)
  const aborted = sum(sourceNamed(world.traffic!, name)!.aborted.map(({ count }) => count))
  if (races.unavoidable + aborted >= CERTAIN_COUNT) return undefined
  if (races.dependsOnConnections) return 'connections'
  return races.isLost || aborted >= NEGLIGIBLE_COUNT ? 'race' : undefined
}
