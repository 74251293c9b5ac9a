/**
 * Handles the facts of the traffic model, and decides when an interval ends.
 *
 * The fact `traffic/due` ends an interval and begins the next. It is scheduled when something that the call graph depends on has changed,
 * up to ten times a second while a rate or a queue changes, and rarely otherwise. A world has no traffic state until it has a source, or an
 * image rule that describes a server.
 */

import { recordIn } from '../../node/kubelet/compact-pod.ts'
import { latestContainer } from '../../node/runtime/cri.ts'
import { cacheSlot } from '../../std/cache.ts'
import { jsonEquals } from '../../std/json-value.ts'
import { getSorted } from '../../std/sorted.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { hasSameCpuSupply } from '../../traffic/balance.ts'
import { describesServer } from '../../traffic/paths.ts'
import { busyHandlersOf, solveTraffic } from '../../traffic/solve.ts'
import { earliestOf, NO_TRAFFIC, type TrafficState, withRate, withSource } from '../../traffic/state.ts'
import type { Fact, TrafficFact } from '../fact.ts'
import { scheduleFact, type World } from '../world.ts'
import { trafficEnvironmentOf } from './environment.ts'
import { withFeedback } from './feedback.ts'
import { callGraphOf } from './graph/call-graph.ts'
import { mayChangeGraph, nextGraphChange } from './graph/changes.ts'

/** How often a steady state is confirmed, so that observers see their windows move and a busy neighbour is noticed. */
const STEADY_INTERVAL: Millis = seconds(5)

/** Changes that come this soon after the start of an interval are taken together. */
const BATCH_TIME: Millis = 50

/** The same while no source sends, and only single requests depend on the model. */
const IDLE_BATCH_TIME: Millis = seconds(1)

const isSending = ({ sources, at }: TrafficState): boolean =>
  sources.some(({ source, ramp }) => source.rate > 0 || (ramp !== null && ramp.until > at))

const isDue = (time: Millis | null, now: Millis): boolean => time !== null && time <= now

/** Stores the state, and makes sure that a `traffic/due` comes in time. */
function withPlannedTraffic(world: World, state: TrafficState): World {
  const steadyAt = isSending(state) ? world.now + STEADY_INTERVAL : null
  const dueAt = earliestOf([state.dueAt, state.changesAt, state.graphChangesAt, steadyAt])
  const next = { ...world, traffic: { ...state, dueAt } }
  if (dueAt === null || dueAt === state.dueAt) return next
  return scheduleFact(next, Math.max(0, dueAt - world.now), { type: 'traffic/due', at: dueAt })
}

const lastConfirmedSupply = cacheSlot<Pick<World, 'machines'> & Pick<TrafficState, 'servers'>>()

function isCpuSupplyCurrent(world: World, state: TrafficState): boolean {
  const confirmed = lastConfirmedSupply.get()
  if (confirmed?.machines === world.machines && confirmed.servers === state.servers) return true
  if (!hasSameCpuSupply(state, trafficEnvironmentOf(world, state.graph))) return false
  lastConfirmedSupply.set({ machines: world.machines, servers: state.servers })
  return true
}

/** Begins a new interval if anything has changed. */
function advanceTraffic(world: World, previous: TrafficState): World {
  const isGraphDue = isDue(previous.graphChangesAt, world.now)
  const sources = previous.sources.map(({ source }) => source)
  const graph = isGraphDue ? callGraphOf(world, sources, busyHandlersOf(previous)) : previous.graph
  const state = isGraphDue ? { ...previous, graphChangesAt: nextGraphChange(world) ?? null } : previous
  const isSame = !isDue(state.changesAt, world.now) && state.remaining.length === 0 && jsonEquals(graph, state.graph)
  if (isSame && isCpuSupplyCurrent(world, state)) return withPlannedTraffic(world, state)
  const solution = solveTraffic(state, trafficEnvironmentOf(world, graph))
  return withPlannedTraffic(withFeedback(world, solution), solution.state)
}

export function onTrafficFact(world: World, fact: TrafficFact): World {
  const { now, traffic = NO_TRAFFIC } = world
  if (fact.type === 'traffic/due')
    return traffic.dueAt === fact.at ? advanceTraffic(world, { ...traffic, dueAt: null }) : world
  const changed = fact.type === 'traffic/started' ? withSource(traffic, fact.source) : withRate(traffic, fact, now)
  return advanceTraffic({ ...world, traffic: changed }, { ...changed, changesAt: now, graphChangesAt: now })
}

/** Starts the model without a source, because an image rule describes a server whose probes depend on it. */
export const enableTraffic = (world: World): World =>
  advanceTraffic(world, { ...(world.traffic ?? NO_TRAFFIC), graphChangesAt: world.now })

/** The first probe of a server must not pass only because the model has yet to see the server. */
export function beforeProbe(world: World, { machine, pod, container }: Extract<Fact, { type: 'probe/due' }>): World {
  const traffic = world.traffic!
  const host = traffic.graphChangesAt === null ? undefined : getSorted(world.machines, machine)
  const record = host && recordIn(host, pod)
  const running = record && latestContainer(record.runtime, container)
  const rule = running?.standIn?.rule
  if (!running || !rule || !describesServer(rule) || traffic.graph.servers[running.id]) return world
  return advanceTraffic(world, { ...traffic, graphChangesAt: world.now })
}

/** Ends the interval soon if a fact may have changed where requests go. */
export function syncTraffic(before: World, after: World): World {
  const traffic = after.traffic!
  const readAt = isSending(traffic) ? Math.max(after.now, traffic.at + BATCH_TIME) : after.now + IDLE_BATCH_TIME
  if (isDue(traffic.graphChangesAt, readAt)) return after
  // A server that finishes its last requests may have left the graph already.
  const mayAbortRequests = traffic.remaining.length > 0 && before.machines !== after.machines
  if (!mayAbortRequests && !mayChangeGraph(before, after)) return after
  return withPlannedTraffic(after, { ...traffic, graphChangesAt: readAt })
}
