/** Sends the monitor's requests through the simulated network, on a copy of the world. */

import { SERVICE_NAME_LABEL } from '../../engine/api/well-known-names.ts'
import { destinationOf } from '../../engine/cluster/network.ts'
import { backendsIn } from '../../engine/cluster/traffic/observer/backends.ts'
import { sendSingleRequest } from '../../engine/cluster/traffic/observer/single-request.ts'
import type { World } from '../../engine/cluster/world.ts'
import { objectsOf } from '../../engine/grading/selection.ts'
import { type FetchFailure, isFetchFailure } from '../../engine/images/program.ts'
import type { EndpointSlice } from '../../engine/node/proxy/objects.ts'
import type { HttpResponse } from '../../engine/std/http.ts'
import { type Component, MONITOR } from './application.ts'
import { readyPods } from './health.ts'

/** The ready endpoints of a tier's Service, as `IP:PORT`. */
export function endpointsOf(world: World, { service }: Component): readonly string[] {
  const labels = { [SERVICE_NAME_LABEL]: service.name! }
  const slices = objectsOf(world, {
    resource: 'endpointslices.discovery.k8s.io',
    namespace: service.namespace!,
    labels,
  })
  return (slices as readonly EndpointSlice[])
    .flatMap((slice) => backendsIn([slice], { portName: slice.ports?.[0]?.name ?? '', protocol: 'tcp' }))
    .filter(({ isReady }) => isReady)
    .map(({ address, port }) => `${address}:${port}`)
}

export interface MonitorRequest {
  readonly server: string
  readonly port: number
  readonly path: string
  /** The Host header, if it is not `server`. */
  readonly host?: string
}

/** Leaves the request's effects in `copy`. Requests with different attempts can reach different endpoints. */
export function sendFromMonitor(
  copy: { world: World },
  target: MonitorRequest,
  attempt = 0,
): HttpResponse | FetchFailure {
  const { server, port, path, host = server } = target
  const [monitor] = readyPods(copy.world, MONITOR)
  if (!monitor) return { error: 'unreachable' }
  // The count of facts keys the choice of an endpoint at every hop.
  const world = { ...copy.world, factCount: copy.world.factCount + attempt }
  const from = { machine: monitor.spec.nodeName!, pod: monitor.metadata.uid }
  const to = destinationOf(world, from, server, port, { protocol: 'tcp', attempt: `monitor ${world.factCount}` })
  if ('error' in to) return to
  if ('isApiServer' in to) return { error: 'refused' }
  const { response, served } = sendSingleRequest(world, to, { path, headers: [['Host', host]] })
  copy.world = served ?? copy.world
  return response
}

/** The body of a successful response, from a server whose protocol is modelled on top of HTTP. */
export function askFromMonitor(copy: { world: World }, target: MonitorRequest): string | undefined {
  const response = sendFromMonitor(copy, target, 1)
  return isFetchFailure(response) || response.code !== 200 ? undefined : response.body.trim()
}

export const attempts = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at)
