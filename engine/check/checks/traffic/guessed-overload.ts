/**
 * Finds a server that is overloaded only by a guess of kubefold. A violation that follows proves nothing.
 *
 * That is a server above 90% of its capacity, if its `request.cpu`, the nodes or the metric of its autoscaler are not
 * known.
 */
import type { World } from '../../../cluster/world.ts'
import { type ServerLoad, serverLoads } from '../../../traffic/statistics.ts'
import type { UnmodelledDependency } from '../../findings/checks/unmodelled.ts'
import type { UnmodelledAutoscaler } from './autoscalers.ts'
import { hasGuessedCpu, usedHandlers } from './used-handlers.ts'

/** What the capacity of the servers depends on besides their image rules, and that the user did not supply. */
export interface CapacityGuesses {
  readonly areNodesAssumed: boolean
  readonly autoscalers: readonly UnmodelledAutoscaler[]
}

/** Below this, a queue adds only a few times the cost of a request. */
const OVERLOAD_UTILIZATION = 0.9

export function guessedOverloadIn(world: World, guesses: CapacityGuesses): UnmodelledDependency | undefined {
  const traffic = world.traffic!
  const overloaded = serverLoads(traffic).filter(({ rate, capacity }) => rate > OVERLOAD_UTILIZATION * capacity)
  if (overloaded.length === 0) return undefined
  const handlers = usedHandlers(world, traffic.graph)
  const guessBehind = ({ server, workload, bottleneck }: ServerLoad): UnmodelledDependency | undefined => {
    const autoscaler = guesses.autoscalers.find((one) => one.workload === workload)
    if (autoscaler) return { type: 'unmodelled-autoscaler', workload, autoscaler: autoscaler.title }
    if (bottleneck !== 'cpu-saturated') return undefined
    const own = handlers.filter(({ handler }) => handler.server === server)
    const { cpu: meanCpu, cores, burstCores } = traffic.servers[server]!.queue
    const guessed = own.find(hasGuessedCpu)?.handler
    // From twice the default cost, the paths with a given cost use most of the CPU.
    if (guessed && (own.every(hasGuessedCpu) || meanCpu < 2 * guessed.cpu))
      return { type: 'assumed-request-cpu', workload, cpu: guessed.cpu }
    const isLimitedByNode = cores === burstCores
    return isLimitedByNode && guesses.areNodesAssumed ? { type: 'assumed-node-cpu', workload } : undefined
  }
  const found = overloaded.map(guessBehind)
  // A server that is overloaded by the user's own numbers explains a violation without any guess.
  return found.includes(undefined) ? undefined : found[0]
}
