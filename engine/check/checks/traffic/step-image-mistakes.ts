/**
 * Finds the mistakes in the image rules for images that a step deploys. For example, a rule for `web:bad` that lists
 * only `/` would let the bad release answer `/orders` with 200.
 *
 * The paths that such an image is asked for are known only once requests reach it, so this watches the first run.
 */
import type { World } from '../../../cluster/world.ts'
import type { MisusedTrafficField } from '../../findings/config/invalid-traffic.ts'
import { applicationContainers, distinctContainers } from '../../rules/images/application-containers.ts'
import { type TrafficSetup, trafficMistakes, writtenRuleOf } from './mistakes.ts'
import { usedHandlers } from './used-handlers.ts'

export interface StepImageMistakes {
  /** Takes a world whose call graph has changed. */
  readonly observe: (world: World) => void
  readonly list: () => readonly MisusedTrafficField[]
}

/** Whether the mistake is one that shows only once requests are routed to the new containers. */
const isAboutPaths = ({ mistake }: MisusedTrafficField): boolean =>
  ['unknown-path', 'call-cycle', 'long-call-chain'].includes(mistake.type)

/** Returns a watcher that collects those mistakes during a run. It stops looking once it has found any. */
export function watchStepImageMistakes(setup: TrafficSetup): StepImageMistakes {
  const found: MisusedTrafficField[] = []
  let { containers } = setup
  const examined = new Set<string>()
  const observe = (world: World): void => {
    if (found.length > 0 || !setup.rules.some(({ paths }) => paths)) return
    // The search for mistakes is repeated only when requests reach a new path of a container whose rule has `paths`.
    const before = examined.size
    for (const { server, rule, pathKey } of usedHandlers(world, world.traffic!.graph))
      if (writtenRuleOf(setup, rule)?.paths) examined.add(`${server.workload} ${rule.match} ${pathKey}`)
    if (examined.size === before) return
    containers = distinctContainers([...containers, ...applicationContainers(world, [], setup.rules)])
    // A step may delete a Service on purpose, so the other mistakes are sought in the cluster as it was at the start.
    found.push(...trafficMistakes({ ...setup, containers }))
    if (found.length === 0) found.push(...trafficMistakes({ ...setup, containers, world }).filter(isAboutPaths))
  }
  return { observe, list: () => found }
}
