/**
 * Resolves an Ingress backend to Pod addresses. Like real Ingress controllers, it reads the EndpointSlices and bypasses
 * the cluster IP.
 *
 * Left out: ExternalName Services and resource backends.
 */
import type { Endpoint, EndpointSlice, IngressServiceBackend, Service } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'

export interface UpstreamServer {
  readonly address: string
  readonly port: number
}

const serversIn = ({ endpoints, ports }: EndpointSlice, name: string): readonly UpstreamServer[] => {
  const port = ports?.find((candidate) => (candidate.name ?? '') === name)?.port
  const isReady = ({ conditions }: Endpoint) => conditions?.ready !== false
  return port === undefined
    ? []
    : (endpoints ?? []).filter(isReady).map(({ addresses }) => ({ address: addresses[0]!, port }))
}

/** The ready endpoints, or an error message. */
export function serversOf(
  view: View,
  namespace: string,
  { name, port }: IngressServiceBackend,
): readonly UpstreamServer[] | string {
  const service = view.get<Service>('services', `${namespace}/${name}`)
  if (!service) return `there is no Service ${namespace}/${name}`
  const servicePort = service.spec.ports?.find((candidate) =>
    port?.name ? candidate.name === port.name : candidate.port === port?.number,
  )
  if (!servicePort) return `the Service ${namespace}/${name} has no port ${port?.name ?? port?.number}`
  const slices = view.by<EndpointSlice>('endpointslices.discovery.k8s.io', 'service', `${namespace}/${name}`)
  const servers = slices.flatMap((slice) => serversIn(slice, servicePort.name ?? ''))
  return servers.length > 0 ? servers : `the Service ${namespace}/${name} has no endpoint that is ready`
}
