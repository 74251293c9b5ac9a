/** Checks that the host and the port of a URL exist in the cluster. */
import type { Ingress, Service } from '../../../api/types.generated.ts'
import { isAddress } from '../../../cluster/network.ts'
import { destinationOfUrl } from '../../../cluster/traffic/graph/destination.ts'
import { currentView, entryOf, publishedEntryOf } from '../../../cluster/traffic/graph/entries.ts'
import { hostAddresses, isOutsideName, serviceNamed } from '../../../cluster/traffic/routes/host-names.ts'
import type { World } from '../../../cluster/world.ts'
import { shortTitle } from '../../../conditions/functions/objects.ts'
import { type HttpRoute, ROUTES } from '../../../controllers/gateway/objects.ts'
import { INGRESSES } from '../../../controllers/ingress/ingress-class.ts'
import { closestName } from '../../../std/did-you-mean.ts'
import type { TrafficMistake } from '../../findings/config/invalid-traffic.ts'

function closestHost(world: World, host: string, namespace: string): string | undefined {
  const view = currentView(world)
  const services = view
    .list<Service>('services')
    .map(({ metadata }) =>
      metadata.namespace === namespace ? metadata.name : `${metadata.name}.${metadata.namespace}`,
    )
  const published = [
    ...view
      .list<Ingress>(INGRESSES)
      .flatMap(({ spec }) => spec.rules ?? [])
      .flatMap((rule) => rule.host ?? []),
    ...view.list<HttpRoute>(ROUTES).flatMap(({ spec }) => spec.hostnames ?? []),
  ]
  return (
    closestName(host, [...services, ...published]) ?? services.find((name) => name.split('.')[0] === host.split('.')[0])
  )
}

/** Clients of a headless or ExternalName Service do not connect to its ports, so any port may be right. */
function unknownPort(service: Service, port: number): TrafficMistake | undefined {
  const { clusterIP, type, ports = [] } = service.spec
  if (clusterIP === 'None' || type === 'ExternalName') return undefined
  if (ports.some((one) => one.port === port || one.nodePort === port)) return undefined
  return { type: 'unknown-port', service: shortTitle(service), port, ports: ports.map((one) => one.port) }
}

/** `namespace` is that of the client, if it is a Pod. Only a Pod may call a host outside the cluster. */
export function hostMistake(world: World, url: string, namespace: string | undefined): TrafficMistake | undefined {
  const { host, port } = destinationOfUrl(url)
  const entry = namespace === undefined ? entryOf(world, host) : publishedEntryOf(world, host)
  if (entry) return entry.type === 'service' ? unknownPort(entry.service, port) : undefined
  const named = serviceNamed(world, namespace ?? 'default', host)
  if (named) return unknownPort(named.service, port)
  if (isAddress(host)) return undefined
  if (namespace !== undefined && (isOutsideName(world, host) || hostAddresses(world, namespace, host).length > 0))
    return undefined
  return { type: 'unknown-host', host, namespace, suggestion: closestHost(world, host, namespace ?? 'default') }
}
