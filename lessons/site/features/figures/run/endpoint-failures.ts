/** Finds out what would become of a request on the line from a figure's Service to one of its Pods. */
import { isTcp } from '#engine/api/port-protocol.ts'
import type { EndpointSlice, Pod, Service } from '#engine/api/types.generated.ts'
import { hasEndpointFor } from '#engine/cluster/acts/endpoints.ts'
import { getObject, objectsByIndex, type Store } from '#engine/etcd/store.ts'
import type { Client } from '../file/figure.ts'
import { qualified } from './objects.ts'
import { connectTo, type Exchange, locationOf } from './requests.ts'
import type { FigureRun } from './state.ts'

/** The port of the Pod to which the Service forwards the client's requests. Undefined if it forwards none. */
function targetPortOf(store: Store, client: Client, pod: Pod): number | undefined {
  const key = qualified(client.service!)
  const spec = (getObject(store, 'services', key) as Service | undefined)?.spec
  const servicePort = spec?.ports?.find((one) => isTcp(one) && one.port === client.port)
  if (!servicePort || spec!.clusterIP === 'None') return undefined
  const slices = objectsByIndex(store, 'endpointslices.discovery.k8s.io', 'service', key) as readonly EndpointSlice[]
  const ports = slices.find((slice) => hasEndpointFor(slice, pod))?.ports
  return ports?.find(({ name = '' }) => name === (servicePort.name ?? ''))?.port
}

/**
 * Why the requests of all clients would fail at this Pod, such as `refused` or `HTTP 500`. Undefined if one would be served. `store`
 * has the endpoints that the figure draws.
 */
export function failureAtEndpoint(run: FigureRun, store: Store, pod: Pod): string | undefined {
  const exchanges = run.figure.clients.flatMap((client, index): Exchange | readonly never[] => {
    if (!client.service || !locationOf(run.history.world, client)) return []
    const port = targetPortOf(store, client, pod)
    return port === undefined
      ? connectTo(run, client, run.clients[index]?.address ?? '')
      : connectTo(run, { ...client, port }, pod.status?.podIP ?? '')
  })
  return exchanges.some(({ isServed }) => isServed) ? undefined : exchanges[0]?.response
}
