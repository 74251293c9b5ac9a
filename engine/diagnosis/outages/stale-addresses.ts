/** Finds the proxies that still send to Pods which are gone. nginx resolves the names in its configuration only when it loads that. */

import { matchesSelector } from '../../api/selector.ts'
import type { Service } from '../../api/types.generated.ts'
import { allListeners } from '../../cluster/traffic/graph/listeners.ts'
import { serviceNamed } from '../../cluster/traffic/routes/host-names.ts'
import { allPods, type World } from '../../cluster/world.ts'
import { everyDirective } from '../../images/nginx/directive.ts'
import { upstreamHostOf } from '../../images/nginx/upstream-names.ts'
import { workloadOf } from '../../kinds/core/pod/workload-title.ts'
import { hasLoadedConfig, loadedDirectives } from '../../node/programs/nginx/defaults.ts'

export interface StaleAddress {
  /** The title of the workload that runs the proxy. */
  readonly proxy: string
  /** It is headless, so its name has the addresses of its Pods. */
  readonly service: Service
}

const hasPodAt = (world: World, { metadata: { namespace }, spec }: Service, address: string): boolean =>
  allPods(world).some(
    ({ metadata, status }) =>
      status?.podIP === address &&
      metadata.namespace === namespace &&
      matchesSelector({ matchLabels: spec.selector ?? {} }, metadata.labels),
  )

export function staleAddressesIn(world: World): readonly StaleAddress[] {
  return [...allListeners(world).values()].flatMap(({ instance: { program, state }, record: { pod } }) => {
    if (!program.startsWith('nginx ') || typeof state !== 'string' || !hasLoadedConfig(state)) return []
    return everyDirective(loadedDirectives(state)).flatMap(({ args, addresses }) => {
      const service = addresses && serviceNamed(world, pod.metadata.namespace!, upstreamHostOf(args[0]!))?.service
      if (service?.spec.clusterIP !== 'None' || !service.spec.selector) return []
      return addresses!.every((address) => hasPodAt(world, service, address)) ? [] : { proxy: workloadOf(pod), service }
    })
  })
}
