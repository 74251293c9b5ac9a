/**
 * Finds a Service of a real cluster that forwards to a port that its Pods do not declare, such as `targetPort: 80` for a container that
 * declares only 8080. This is only a suspicion, because a program may listen on a port without declaring it.
 */

import { allContainers } from '../../api/pod-template.ts'
import type { Service, ServicePort } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { declaredPorts, mentionsPort } from '../../links/pod-ports.ts'
import { unique } from '../../std/lists.ts'
import type { Chain } from '../model/chain.ts'
import { yamlShows } from '../requests/chains.ts'
import { serviceReference } from '../requests/endpoints.ts'
import { readyPodsOf } from '../requests/services.ts'

/**
 * One chain for each such port. There is none if the Pod declares no port at all, or if a container mentions the number in its settings.
 * @param ports Those of the Service's ports that are to be examined.
 */
export function undeclaredPortChains(world: World, service: Service, ports: readonly ServicePort[]): readonly Chain[] {
  // A headless Service is skipped, because it translates no port. One Pod is enough, because replicas declare the same ports.
  const [pod] = service.spec.clusterIP === 'None' ? [] : readyPodsOf(world, service)
  const declared = unique((pod ? declaredPorts(pod) : []).map(({ containerPort }) => containerPort))
  const object = serviceReference(service)
  return ports.flatMap((servicePort): readonly Chain[] => {
    const { targetPort: port } = servicePort
    if (typeof port !== 'number' || declared.length === 0 || declared.includes(port)) return []
    if (allContainers(pod!).some((container) => mentionsPort(container, port))) return []
    const cause = { type: 'service-port-not-declared', port, declared } as const
    const field = ['spec', 'ports', service.spec.ports!.indexOf(servicePort), 'targetPort']
    return [[{ cause, object, field, evidence: [yamlShows(object, `targetPort: ${port}`)] }]]
  })
}
