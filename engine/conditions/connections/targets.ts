/** Finds the addresses and ports that a destination stands for, without a DNS lookup. */

import { isDeleting } from '../../api/object.ts'
import { matchesSelector } from '../../api/selector.ts'
import type { Node, Pod, Service } from '../../api/types.generated.ts'
import { imageSettingsOf } from '../../cluster/configure-images.ts'
import { isAddress } from '../../cluster/network.ts'
import {
  ASSUMED_ADDRESS,
  isOutsideName,
  LOOPBACK,
  type NamedService,
  readyEndpoints,
  serviceNamed,
} from '../../cluster/traffic/routes/host-names.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { hasSelector } from '../../diagnosis/requests/endpoints.ts'
import { activePods, listeningPorts, podWithAddress } from '../../diagnosis/requests/pods.ts'
import { ANY_POD_ADDRESS } from '../../diagnosis/requests/policies/denials.ts'
import { listObjects } from '../../etcd/store.ts'
import { declaredPorts } from '../../links/pod-ports.ts'
import { arePortsGuessed } from '../../node/programs/guessed-ports.ts'
import { type Destination, isExternalHost } from './connections.ts'

export interface Target {
  readonly server?: Pod | undefined
  readonly address: string
  readonly port: number
  /** The simulated server refuses the connection, but only because its ports are a guess. The real program may listen there. */
  readonly isClosedByGuess?: true
}

/** The Service that a client in `namespace` finds under the name, or else those that clients in other namespaces find. */
export function servicesMeantBy(world: World, namespace: string, host: string): readonly NamedService[] {
  const own = serviceNamed(world, namespace, host)
  if (own) return [own]
  return listObjects(storeOf(world), 'namespaces').flatMap(
    ({ metadata }) => serviceNamed(world, metadata.name, host) ?? [],
  )
}

function targetPortOf({ spec }: Service, port: number, server: Pod | undefined): number | undefined {
  if (spec.clusterIP === 'None') return port
  const target = spec.ports?.find((one) => one.port === port && one.protocol === 'TCP')?.targetPort
  if (typeof target !== 'string') return target
  return server && declaredPorts(server).find(({ name }) => name === target)?.containerPort
}

function targetsAt(
  world: World,
  address: string,
  portAt: (server: Pod | undefined) => number | undefined,
): readonly Target[] {
  const server = podWithAddress(world, address)
  const port = portAt(server)
  if (port === undefined) return []
  const open = server ? listeningPorts(world, server) : []
  if (!server || open.includes(port)) return [{ server, address, port }]
  // A stand-in that listens on no port is starting or has crashed.
  return open.length > 0 && arePortsGuessed(imageSettingsOf(world), server)
    ? [{ server, address, port, isClosedByGuess: true }]
    : []
}

export const isOutsideHost = (world: World, host: string): boolean =>
  isExternalHost(world, host) || isOutsideName(world, host)

export function targetsOf(world: World, namespace: string, { host, port }: Destination): readonly Target[] {
  // An endpoint outlives its Pod for a moment, and must not be taken for a host that no policy protects.
  const endpointsOf = (named: NamedService): readonly Target[] =>
    readyEndpoints(world, named)
      .flatMap((address) => targetsAt(world, address, (server) => targetPortOf(named.service, port, server)))
      .filter(({ server, address }) => server || !hasSelector(named.service) || isAddressOfNode(world, address))
  if (isOutsideHost(world, host)) return [{ address: ASSUMED_ADDRESS, port }]
  if (!isAddress(host)) return servicesMeantBy(world, namespace, host).flatMap(endpointsOf)
  const service = (listObjects(storeOf(world), 'services') as readonly Service[]).find(
    ({ spec }) => spec.clusterIP === host,
  )
  if (service) return endpointsOf({ service })
  return isAddressOfNode(world, host) ? [] : targetsAt(world, host, () => port)
}

/** The Pods that the Service of a destination selects, whether or not they are ready and listen. */
export const intendedTargetsOf = (world: World, namespace: string, { host, port }: Destination): readonly Target[] =>
  servicesMeantBy(world, namespace, host)
    .filter(({ service }) => hasSelector(service))
    .flatMap(({ service, hostname }) =>
      activePods(world, service.metadata.namespace)
        .filter(({ metadata }) => matchesSelector({ matchLabels: service.spec.selector! }, metadata.labels))
        .filter((server) => !isDeleting(server) && (!hostname || server.spec.hostname === hostname))
        .flatMap((server) => {
          const target = targetPortOf(service, port, server)
          return target === undefined ? [] : { server, address: server.status?.podIP ?? ANY_POD_ADDRESS, port: target }
        }),
    )

function isAddressOfNode(world: World, address: string): boolean {
  const nodes = listObjects(storeOf(world), 'nodes') as readonly Node[]
  const isOfNode = nodes.some(({ status }) => status?.addresses?.some((one) => one.address === address))
  return address === LOOPBACK || isOfNode
}
