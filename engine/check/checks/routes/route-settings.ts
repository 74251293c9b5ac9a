/**
 * Follows the requests of one client through a cluster, and lists the settings on their route that are not modelled.
 *
 * Settings of other hosts and paths do not count. With `HOST:PORT`, `answers` and `reaches` test only a connection
 * inside the cluster, so only custom resources and injected proxies count. The route of a destination that a condition
 * computes is not followed.
 */
import type { KubeObject } from '../../../api/object.ts'
import type { Pod, Service } from '../../../api/types.generated.ts'
import { exposingServiceOf } from '../../../cluster/traffic/graph/arrivals.ts'
import { hopsOf } from '../../../cluster/traffic/graph/call-graph.ts'
import { destinationOfUrl } from '../../../cluster/traffic/graph/destination.ts'
import { currentView } from '../../../cluster/traffic/graph/entries.ts'
import type { Hop } from '../../../cluster/traffic/graph/hop.ts'
import { serviceNamed } from '../../../cluster/traffic/routes/host-names.ts'
import type { World } from '../../../cluster/world.ts'
import { unusualControllersOnRoute } from '../../../conditions/connections/isolated-backends.ts'
import { isForwarding } from '../../../images/proxy-plan.ts'
import { distinctBy, unique } from '../../../std/lists.ts'
import type { TrafficSource } from '../../../traffic/settings.ts'
import type { UnmodelledSetting } from '../../findings/checks/unmodelled-setting.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type Reader, unmodelledAnnotationsOf } from './annotations.ts'
import { unmodelledServiceFields } from './fields.ts'
import { injectionsInto } from './injection.ts'
import { unmodelledNginxSettings } from './nginx.ts'
import { mayApplyTo } from './policies.ts'
import { proxyConfigurationOf } from './proxies.ts'

export interface RouteContext {
  /** The cluster at the start of the run. */
  readonly initial: World
  /** The sources of the Check. */
  readonly sources: readonly TrafficSource[]
  /** The manifests that pass `mayRouteRequests`. */
  readonly policies: readonly Manifest[]
}

interface PassedService {
  readonly service: Service
  readonly reader: Reader
}

const fromOutside = (service: Service): PassedService => ({
  service,
  reader: service.spec.type === 'LoadBalancer' ? 'load-balancer' : 'kube-proxy',
})

function servicesAt(world: World, hop: Hop): readonly PassedService[] {
  if (hop.type === 'call') {
    const named = serviceNamed(world, hop.caller.record.pod.metadata.namespace!, hop.destination.host)
    return named ? [{ service: named.service, reader: 'kube-proxy' }] : []
  }
  const view = currentView(world)
  if (hop.type === 'entry') {
    const { entry, destination } = hop
    if (entry.type === 'assumed-proxy') return []
    const service = entry.type === 'service' ? entry.service : exposingServiceOf(view, entry.workload, destination.port)
    return service ? [fromOutside(service)] : []
  }
  if (hop.type !== 'proxy' || !isForwarding(hop.plan)) return []
  return hop.plan.backends.flatMap(({ service: reference, share }): PassedService[] => {
    const service = reference && view.get<Service>('services', `${reference.namespace}/${reference.name}`)
    return service && share > 0 ? [{ service, reader: 'proxy' }] : []
  })
}

/** A backend that is not a Service is assumed to answer, whatever happens to the Pods behind it. */
function unmodelledBackendsAt(hop: Hop): readonly UnmodelledSetting[] {
  if (hop.type !== 'proxy' || !isForwarding(hop.plan)) return []
  return hop.plan.backends
    .filter(({ servers, service, share }) => servers === 'unmodelled' && !service && share > 0)
    .map(({ title }) => ({ type: 'object', object: title }))
}

function nginxSettingsAlong(initial: World, world: World, hops: readonly Hop[]): readonly UnmodelledSetting[] {
  const listeners = hops.flatMap((hop) => (hop.type === 'server' ? hop.listener : []))
  const calls = hops.filter((hop) => hop.type === 'call')
  return distinctBy(listeners, ({ container }) => container.id).flatMap((listener) => {
    const own = calls.filter(({ caller }) => caller.container.id === listener.container.id)
    return unmodelledNginxSettings(initial, world, listener, unique(own.map(({ destination }) => destination.host)))
  })
}

function podsAt(hop: Hop): readonly Pod[] {
  if (hop.type === 'call') return [hop.caller.record.pod]
  return hop.type === 'server' ? [hop.listener.record.pod] : []
}

/** Only an assumed proxy and a load balancer have a delay, and the first source of its host that has one decides it. */
function ignoredEndpointDelay(
  { name, url, endpointDelay }: TrafficSource,
  sources: readonly TrafficSource[],
  hops: readonly Hop[],
): readonly UnmodelledSetting[] {
  // A source without a running client has no route yet.
  if (endpointDelay === undefined || hops.length === 0) return []
  const { host } = destinationOfUrl(url)
  const entry = hops.filter((hop) => hop.type === 'entry').find(({ destination }) => destination.host === host)?.entry
  const { type, externalTrafficPolicy } = entry?.type === 'service' ? entry.service.spec : {}
  if (entry?.type === 'assumed-proxy' || (type === 'LoadBalancer' && externalTrafficPolicy === 'Local')) {
    const first = sources.find((other) => other.endpointDelay && destinationOfUrl(other.url).host === host)!
    return first.endpointDelay === endpointDelay
      ? []
      : [{ type: 'endpoint-delay', source: name, overriddenBy: first.name }]
  }
  // Such a load balancer sends to every node, so it has no endpoints to add or remove. A setting that changes this is doubted itself.
  if (type === 'LoadBalancer') return []
  return [{ type: 'endpoint-delay', source: name }]
}

export function unmodelledSettingsOnRoute(
  world: World,
  source: TrafficSource,
  { initial, sources, policies }: RouteContext,
): readonly UnmodelledSetting[] {
  const hops = hopsOf(world, source)
  const view = currentView(world)
  const proxies = hops.flatMap((hop) => (hop.type === 'proxy' ? proxyConfigurationOf(view, hop) : []))
  const services = distinctBy(
    hops.flatMap((hop) => servicesAt(world, hop)),
    ({ service, reader }) => `${service.metadata.uid} ${reader}`,
  )
  const members = {
    objects: [...proxies.flatMap(({ objects }) => objects), ...services.map(({ service }): KubeObject => service)],
    pods: hops.flatMap(podsAt),
    hosts: hops.flatMap((hop) => ('destination' in hop ? hop.destination.host : [])),
  }
  const proxyPods = hops.flatMap((hop) => (hop.type === 'proxy' ? (hop.listener?.record.pod ?? []) : []))
  const ignoredDelay = ignoredEndpointDelay(source, sources, hops)
  const settings: readonly UnmodelledSetting[] = [
    ...ignoredDelay,
    ...proxies.flatMap(({ unmodelled }) => unmodelled),
    ...unusualControllersOnRoute(world, source),
    ...hops.flatMap(unmodelledBackendsAt),
    ...services.flatMap(({ service, reader }) => [
      ...unmodelledAnnotationsOf(service, reader),
      ...unmodelledServiceFields(service, reader),
    ]),
    ...nginxSettingsAlong(initial, world, hops),
    ...distinctBy([...members.pods, ...proxyPods], ({ metadata }) => metadata.uid).flatMap((pod) =>
      injectionsInto(world, pod),
    ),
    ...policies
      .filter((policy) => mayApplyTo(policy, members))
      .map((policy): UnmodelledSetting => ({ type: 'object', object: titleOf(policy) })),
  ]
  // The delay is the model of a load balancer that sends to Pods.
  const hasDelay = source.endpointDelay !== undefined && ignoredDelay.length === 0
  const isBehindProxy = hops.some((hop) => hop.type === 'proxy')
  return hasDelay && isBehindProxy ? settings.filter(({ type }) => type !== 'pod-targets') : settings
}
