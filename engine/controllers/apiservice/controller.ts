/**
 * Sets the Available condition of aggregated APIServices. It runs in the API server, checks the Service and its
 * endpoints, then sends a discovery request.
 *
 * Upstream: staging/src/k8s.io/kube-aggregator/pkg/controllers/status/remote/remote_available_controller.go
 * Left out: sending five discovery requests in parallel, of which one must succeed. Upstream repeats the check every 30
 * seconds; here it is repeated when a NetworkPolicy, a firewall or a partition changes.
 */

import { type Key, namespaceOf } from '../../api/object.ts'
import type { APIService, EndpointSlice, Service } from '../../api/types.generated.ts'
import { SERVICE_NAME_LABEL } from '../../api/well-known-names.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { timestamp } from '../../std/time.ts'
import { updateStatus } from '../requests.ts'

const APIS = 'apiservices.apiregistration.k8s.io'
const SLICES = 'endpointslices.discovery.k8s.io'

interface CheckResult {
  readonly reason: string
  readonly message: string
}

const PASSED: CheckResult = { reason: 'Passed', message: 'all checks passed' }

const HTTPS_PORT = 443

const TIMED_OUT =
  'net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)'

const hasReadyEndpoint = ({ endpoints, ports }: EndpointSlice, portName: string): boolean =>
  (endpoints ?? []).some(({ conditions }) => conditions?.ready !== false) &&
  (ports ?? []).some(({ name, port }) => (name ?? '') === portName && port !== undefined)

/** Checks that the Service exists and, if it is of type ClusterIP, has the port and ready endpoints. */
function checkService(view: View, service: Service | undefined, api: APIService): CheckResult | undefined {
  const { namespace = '', name = '', port = HTTPS_PORT } = api.spec!.service!
  const label = `service/${name} in ${JSON.stringify(namespace)}`
  if (!service) return { reason: 'ServiceNotFound', message: `${label} is not present` }
  if (service.spec?.type !== 'ClusterIP') return undefined
  const servicePort = service.spec.ports?.find((one) => one.port === port)
  if (!servicePort) return { reason: 'ServicePortError', message: `${label} is not listening on port ${port}` }
  const slices = view.byIndex<EndpointSlice>(SLICES, 'service', `${namespace}/${name}`)
  if (slices.length === 0) return { reason: 'EndpointsNotFound', message: `cannot find endpointslices for ${label}` }
  const portName = servicePort.name ?? ''
  if (slices.some((slice) => hasReadyEndpoint(slice, portName))) return undefined
  const message = `endpointslices for ${label} have no addresses with port name ${JSON.stringify(portName)}`
  return { reason: 'MissingEndpoints', message }
}

/** Checks that the discovery endpoint responds. */
function checkDiscovery(view: View, service: Service, { spec }: APIService): CheckResult | undefined {
  const path = `/apis/${spec!.group}/${spec!.version}`
  const { code = 0, body = '' } = view.getAggregated?.(path) ?? {}
  if (code >= 200 && code < 400) return undefined
  const url = `https://${service.spec?.clusterIP}:${spec!.service!.port ?? HTTPS_PORT}${path}`
  const dialError = String(body).endsWith('i/o timeout') ? TIMED_OUT : String(body)
  const cause = code === 0 ? `Get "${url}": ${dialError}` : `bad status from ${url}: ${code}`
  const message = `failing or missing response from ${url}: ${cause}`
  return { reason: 'FailedDiscoveryCheck', message }
}

function reconcile(view: View, name: Key): readonly Command[] {
  const api = view.get<APIService>(APIS, name)
  if (!api?.spec?.service) return []
  const { namespace, name: serviceName } = api.spec.service
  const service = view.get<Service>('services', `${namespace}/${serviceName}`)
  const failure = checkService(view, service, api) ?? checkDiscovery(view, service!, api)
  const { reason, message } = failure ?? PASSED
  const retry: readonly Command[] = reason === 'FailedDiscoveryCheck' ? [{ kind: 'requeue' }] : []
  const current = api.status?.conditions?.find(({ type }) => type === 'Available')
  const status = failure ? 'False' : 'True'
  if (current?.status === status && current.reason === reason && current.message === message) return retry
  const lastTransitionTime = current?.status === status ? current.lastTransitionTime : timestamp(view.now)
  const condition = { type: 'Available', status, lastTransitionTime, reason, message }
  return [updateStatus(APIS, { ...api, status: { conditions: [condition] } } as APIService), ...retry]
}

const apiServicesFor =
  (serviceOf: (change: Change) => string | undefined) =>
  (change: Change, view: View): readonly Key[] =>
    view
      .list<APIService>(APIS)
      .filter(({ spec }) => spec?.service && `${spec.service.namespace}/${spec.service.name}` === serviceOf(change))
      .map(({ metadata }) => metadata.name)

function serviceOfSlice({ before, after }: Change): string {
  const { namespace, labels } = (after ?? before)!.metadata
  return `${namespace}/${labels?.[SERVICE_NAME_LABEL]}`
}

export const availabilityController: Controller = {
  name: 'availability-controller',
  runsInApiServer: true,
  readsAggregatedApis: true,
  workers: 5,
  watches: {
    [APIS]: ({ key, after }) => ((after as APIService | undefined)?.spec?.service ? [key] : []),
    services: apiServicesFor(({ key }) => key),
    [SLICES]: apiServicesFor(serviceOfSlice),
    'networkpolicies.networking.k8s.io': ({ key }, view) =>
      view
        .list<APIService>(APIS)
        .filter(({ spec }) => spec?.service?.namespace === namespaceOf(key))
        .map(({ metadata }) => metadata.name),
  },
  reconcile,
}
