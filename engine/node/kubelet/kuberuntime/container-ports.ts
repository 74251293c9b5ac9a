/** Resolves named container ports and lists a Pod's host ports. */
import type { Container, Pod } from '../../../api/types.generated.ts'
import { memoize } from '../../../std/cache.ts'
import type { PortMapping } from '../../network/cni/host-local.ts'
import { containersOf, initContainersOf } from './container-kind.ts'

/** Resolves a port number or name. Returns undefined for an unknown name. */
export function portNumber(container: Container, port: string | number): number | undefined {
  if (typeof port === 'number') return port
  const named = container.ports?.find(({ name }) => name === port)
  if (named) return named.containerPort
  return /^\d+$/.test(port) ? Number(port) : undefined
}

const ANY_ADDRESS = '0.0.0.0'

const NO_PORTS: readonly PortMapping[] = []

/** Memoized, because Pods of one template share their port list. */
const hostPortsIn = memoize((ports: NonNullable<Container['ports']>): readonly PortMapping[] =>
  ports.flatMap(({ hostPort: port, hostIP: hostIp, containerPort: targetPort, protocol: name = 'TCP' }) => {
    const protocol = name.toLowerCase() as PortMapping['protocol']
    return port ? [{ protocol, port, ...(hostIp && hostIp !== ANY_ADDRESS && { hostIp }), targetPort }] : []
  }),
)

const hostPortsOfContainers = (containers: readonly Container[]): readonly PortMapping[] =>
  containers.length === 1 && containers[0]!.ports
    ? hostPortsIn(containers[0]!.ports)
    : containers.flatMap(({ ports }) => (ports ? hostPortsIn(ports) : NO_PORTS))

/** The host ports of all regular and init containers. */
export function hostPortsOf(pod: Pod): readonly PortMapping[] {
  const inits = initContainersOf(pod)
  const regular = hostPortsOfContainers(containersOf(pod))
  return inits.length === 0 ? regular : [...regular, ...hostPortsOfContainers(inits)]
}
