/** Finds the connections that are open beside one that a ban forbids. */

import type { Pod } from '../../api/types.generated.ts'
import { storeOf } from '../../cluster/world.ts'
import { hasSelector } from '../../diagnosis/requests/endpoints.ts'
import { listeningPorts } from '../../diagnosis/requests/pods.ts'
import { workloadOf } from '../../kinds/core/pod/workload-title.ts'
import { declaredPorts } from '../../links/pod-ports.ts'
import { unique } from '../../std/lists.ts'
import { type Comparison, type WrongConnection, wrongConnectionOf } from '../allowed/compare-connections.ts'
import { podClassesIn } from '../allowed/connections.ts'
import type { ClusterView } from '../functions/objects.ts'
import type { UntriedWay } from '../problems/untried-way.ts'
import type { Probe } from '../questions.ts'
import { onlyExcludes, type Selection } from '../selection.ts'
import { parseDestination } from './connections.ts'
import { existingPodEnds, podEnds } from './ends.ts'
import { pathsToTargets } from './open-paths.ts'
import { intendedTargetsOf, servicesMeantBy, type Target, targetsOf } from './targets.ts'

function outsideConnections({ world }: ClusterView, pod: Pod, type: Comparison['type']): readonly WrongConnection[] {
  const store = storeOf(world)
  const comparison = {
    store,
    type,
    namespace: pod.metadata.namespace!,
    pods: existingPodEnds(store),
    required: [],
    allowed: [],
  }
  const open = wrongConnectionOf(comparison, podEnds(store, [pod]), ({ kind }) => kind === 'address')
  return typeof open === 'object' ? [open] : []
}

function waysInto(view: ClusterView, clients: Selection, server: Pod, target: Target): readonly UntriedWay[] {
  const declared = declaredPorts(server).flatMap(({ protocol = 'TCP', containerPort }) =>
    protocol === 'TCP' ? containerPort : [],
  )
  const otherPorts = unique([...declared, ...listeningPorts(view.world, server)]).filter((port) => port !== target.port)
  const { paths } = pathsToTargets(view, clients, () => otherPorts.map((port) => ({ ...target, port })))
  const meansEveryoneElse = onlyExcludes(clients) && clients.namespace === undefined
  const outside = meansEveryoneElse ? outsideConnections(view, server, 'Ingress') : []
  const title = workloadOf(server)
  return [
    ...outside.map(({ source: { address } }): UntriedWay => ({ type: 'outside-clients', server: title, address })),
    ...paths.slice(0, 1).map(
      ({ connection: { packet } }): UntriedWay => ({
        type: 'other-port',
        server: title,
        port: packet.destinationPort,
      }),
    ),
  ]
}

export function untriedConnectionsOf(view: ClusterView, { destination, clients, test }: Probe): readonly UntriedWay[] {
  const { world } = view
  const { status, subject } = test(world).failures.find(({ cause }) => cause?.status)?.cause ?? {}
  if (status) return [{ type: 'error-status', destination, server: subject!, status }]
  if (!clients) return []
  const parsed = parseDestination(destination)
  const pods = podClassesIn(view, clients).flatMap(({ pod, isJudged }) => (isJudged ? pod : []))
  const namespace = clients.namespace ?? pods[0]?.metadata.namespace ?? 'default'
  const [target] = [...targetsOf(world, namespace, parsed), ...intendedTargetsOf(world, namespace, parsed)]
  if (!target)
    return servicesMeantBy(world, namespace, parsed.host).some(({ service }) => hasSelector(service))
      ? [{ type: 'no-server', destination }]
      : []
  if (target.server) return waysInto(view, clients, target.server, target)
  return pods
    .flatMap((pod) => outsideConnections(view, pod, 'Egress'))
    .slice(0, 1)
    .map(({ target: { address }, port: { number, protocol } }) => ({
      type: 'outside-destinations',
      address,
      port: number,
      protocol,
    }))
}
