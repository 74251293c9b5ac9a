/** What is worth knowing about objects of a real cluster, although it is no failure now. */

import type { KubeObject } from '../../api/object.ts'
import { allContainers } from '../../api/pod-template.ts'
import type { Pod, Service } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { declaredPorts, mentionsPort } from '../../links/pod-ports.ts'
import { unique } from '../../std/lists.ts'
import { restartLinks } from '../history/restart.ts'
import { secondsSince } from '../lookup/recorded-events.ts'
import type { Chain } from '../model/chain.ts'
import { isPodReady, statusesOf } from '../readiness/pod-problems.ts'
import { yamlShows } from '../requests/chains.ts'
import { serviceReference } from '../requests/endpoints.ts'
import { readyPodsOf } from '../requests/services.ts'

function undeclaredPortChains(world: World, service: Service): readonly Chain[] {
  // A headless Service translates no port, and the replicas of a workload declare the same ones.
  const [pod] = service.spec.clusterIP === 'None' ? [] : readyPodsOf(world, service)
  const declared = unique((pod ? declaredPorts(pod) : []).map(({ containerPort }) => containerPort))
  const object = serviceReference(service)
  return (service.spec.ports ?? []).flatMap(({ targetPort: port }, index): readonly Chain[] => {
    if (typeof port !== 'number' || declared.length === 0 || declared.includes(port)) return []
    if (allContainers(pod!).some((container) => mentionsPort(container, port))) return []
    const cause = { type: 'service-port-not-declared', port, declared } as const
    const evidence = [yamlShows(object, `targetPort: ${port}`)]
    return [[{ cause, object, field: ['spec', 'ports', index, 'targetPort'], evidence }]]
  })
}

/** As long as the Events about a restart last. */
const RECENT_SECONDS = 3600

function recentRestartChains(world: World, pod: Pod): readonly Chain[] {
  const hasRestarted = statusesOf(pod).some(
    ({ lastState }) => lastState?.terminated && secondsSince(world, lastState.terminated.finishedAt) < RECENT_SECONDS,
  )
  return hasRestarted && isPodReady(pod)
    ? [restartLinks(world, pod).slice(0, 1)].filter((chain) => chain.length > 0)
    : []
}

export function remarksOn(world: World, object: KubeObject): readonly Chain[] {
  if (object.apiVersion !== 'v1') return []
  if (object.kind === 'Service') return undeclaredPortChains(world, object as Service)
  return object.kind === 'Pod' ? recentRestartChains(world, object as Pod) : []
}
