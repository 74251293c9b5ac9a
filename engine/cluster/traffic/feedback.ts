/**
 * Tells each machine what the traffic of the new interval means for its containers.
 * The kubelet and the metrics see the result. Each process gets its CPU use, its memory, and the distribution from which probes and other
 * single requests draw their response.
 */
import { newNodeContext } from '../../node/new-context.ts'
import { applyTraffic, type ContainerLoad } from '../../node/traffic/apply-traffic.ts'
import { groupBy } from '../../std/group-by.ts'
import { hasSorted, sortedValues } from '../../std/sorted.ts'
import { finishTimeOf } from '../../traffic/in-flight.ts'
import { longestTimeOf } from '../../traffic/outcome.ts'
import { isHung, queueFlowOf } from '../../traffic/queue.ts'
import { requestMemoryOf } from '../../traffic/request-memory.ts'
import { handlerResponseOf, queueOutcome } from '../../traffic/responses.ts'
import type { Solution } from '../../traffic/solve.ts'
import { ROUTES } from '../api-endpoint.ts'
import { applyEffects, machineEnvironment } from '../effects.ts'
import { newClusterContext } from '../routes.ts'
import { machineOf, type World, withMachine } from '../world.ts'

function containerLoadOf(
  { state, evaluation }: Solution,
  container: string,
  handlers: readonly string[],
): ContainerLoad {
  const server = state.graph.servers[container]!
  const { queue, longestWork } = state.servers[container]!
  const { throughput } = queueFlowOf(server, queue, state.at)
  // A modelled program computes its own response, to which the load adds only the wait.
  const wait = queueOutcome(evaluation, container, 0)
  const paths = handlers.flatMap((id) => {
    const { path } = state.graph.handlers[id]!
    return path === undefined ? [] : [[path, handlerResponseOf(evaluation, id).outcome] as const]
  })
  const remaining = state.remaining.find(({ containers }) => containers[0] === container)
  return {
    pod: server.pod,
    container,
    milliCpu: throughput * queue.cpu,
    rate: throughput,
    memoryBytes: requestMemoryOf(state.servers[container]!),
    // The runtime itself delays the single requests of a hung container.
    responses: isHung(server, state.at) ? {} : Object.fromEntries([['', wait], ...paths]),
    busyUntil: remaining ? finishTimeOf(remaining) : 0,
    longestRequest:
      queue.rate > 0 ? Math.ceil(longestTimeOf(queueOutcome(evaluation, container, queue.cpu)) + longestWork) : 0,
  }
}

function withLoads(world: World, name: string, loads: readonly ContainerLoad[]): World {
  const cluster = newClusterContext(ROUTES, world)
  const ctx = newNodeContext(machineOf(world, name), machineEnvironment(cluster))
  applyTraffic(ctx, loads)
  return applyEffects(ROUTES, withMachine(cluster.world, name, ctx.machine), name, ctx.effects)
}

export function withFeedback(world: World, solution: Solution): World {
  const { servers, handlers } = solution.state.graph
  const handlersByServer = groupBy(Object.keys(handlers), (id) => handlers[id]!.server)
  const serversByNode = groupBy(Object.keys(servers), (id) => servers[id]!.node)
  return sortedValues(world.machines).reduce((next, { name, traffic }) => {
    const containers = serversByNode.get(name) ?? []
    if (hasSorted(world.faults.down, name) || (containers.length === 0 && !traffic)) return next
    return withLoads(
      next,
      name,
      containers.map((id) => containerLoadOf(solution, id, handlersByServer.get(id) ?? [])),
    )
  }, world)
}
