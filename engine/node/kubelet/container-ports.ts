/** Resolves named container ports and lists a Pod's host ports. */
import type { Container, Pod } from '../../api/types.generated.ts'
import { remembered } from '../../std/remembered.ts'
import type { WantedPort } from '../network/host-local.ts'
import { containersOf, initContainersOf } from './container-kind.ts'

/** Resolves a port number or name. Returns undefined for an unknown name. */
export function portNumber(container: Container, port: string | number): number | undefined {
  if (typeof port === 'number') return port
  const named = container.ports?.find(({ name }) => name === port)
  if (named) return named.containerPort
  return /^\d+$/.test(port) ? Number(port) : undefined
}

const ANY_ADDRESS = '0.0.0.0'

const NO_PORTS: readonly WantedPort[] = []

/** Memoized, because Pods of one template share their port list. */
const wantedBy = remembered((ports: NonNullable<Container['ports']>): readonly WantedPort[] =>
  ports.flatMap(({ hostPort: port, hostIP: hostIp, containerPort: targetPort, protocol: name = 'TCP' }) => {
    const protocol = name.toLowerCase() as WantedPort['protocol']
    return port ? [{ protocol, port, ...(hostIp && hostIp !== ANY_ADDRESS && { hostIp }), targetPort }] : []
  }),
)

const wantedByAll = (containers: readonly Container[]): readonly WantedPort[] =>
  containers.length === 1 && containers[0]!.ports
    ? wantedBy(containers[0]!.ports)
    : containers.flatMap(({ ports }) => (ports ? wantedBy(ports) : NO_PORTS))

/** The host ports of all regular and init containers. */
export function hostPortsOf(pod: Pod): readonly WantedPort[] {
  const inits = initContainersOf(pod)
  const regular = wantedByAll(containersOf(pod))
  return inits.length === 0 ? regular : [...regular, ...wantedByAll(inits)]
}
