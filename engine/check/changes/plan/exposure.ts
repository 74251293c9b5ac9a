/** The Services that clients outside the cluster can reach: through a load balancer, a node port, an Ingress or a Gateway API route. */
import type { Ingress, IngressBackend, Service } from '../../../api/types.generated.ts'
import { groupBy } from '../../../std/group-by.ts'
import { isList, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { groupOf, isBuiltIn, kindOf, namespaceOf, titleOf } from '../../manifests/identity.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import { GATEWAY_API, ingressPathsOf } from '../../manifests/routes.ts'
import type { ConnectionChange } from '../result.ts'
import { storedFormOf } from './defaulted.ts'
import { objectTitle, type State } from './revision.ts'

export const OUTSIDE = 'outside the cluster'

interface Exposure {
  readonly from: string
  readonly to: string
  readonly port: string | undefined
  /** What a client uses: `LoadBalancer`, `shop.example.com/api`. */
  readonly entry: string
  readonly cause: string
}

export const isExposed = ({ spec }: Service): boolean =>
  spec?.type === 'LoadBalancer' || spec?.type === 'NodePort' || Boolean(spec?.externalIPs?.length)

function ofService(service: Service): readonly Exposure[] {
  if (!isExposed(service)) return []
  const { type = '', ports = [], externalIPs = [], loadBalancerSourceRanges: ranges = [] } = service.spec
  const sources = type === 'LoadBalancer' && ranges.length > 0 ? ranges : [OUTSIDE]
  const entries = [
    ...(type === 'ClusterIP'
      ? []
      : sources.map((from) => ({ from: from === '0.0.0.0/0' ? OUTSIDE : from, entry: type }))),
    ...externalIPs.map((entry) => ({ from: OUTSIDE, entry })),
  ]
  const to = objectTitle(service)
  return entries.flatMap((one) =>
    ports.map(({ port, protocol = 'TCP' }) => ({ ...one, to, port: `${port}/${protocol}`, cause: '' })),
  )
}

interface Backend {
  readonly namespace: string | undefined
  readonly name: unknown
  readonly port: unknown
}

/** A port that is given by name is looked up, so that writing its number instead is no change. */
function routed({ namespace, name, port }: Backend, entry: string, cause: string, state: State): Exposure {
  const service = state
    .all<Service>('Service')
    .find(({ metadata }) => metadata.name === name && metadata.namespace === namespace)
  const found = service?.spec?.ports?.find((one) => one.name === port || one.port === port)
  const text =
    typeof port === 'number' || found
      ? `${found?.port ?? port}/${found?.protocol ?? 'TCP'}`
      : typeof port === 'string'
        ? port
        : undefined
  return { from: OUTSIDE, to: `Service ${namespace}/${name}`, port: text, entry, cause }
}

function ofIngress(ingress: Ingress, state: State): readonly Exposure[] {
  const through = (backend: IngressBackend | undefined, entry: string): readonly Exposure[] => {
    const { name, port } = backend?.service ?? {}
    const target = { namespace: ingress.metadata.namespace, name, port: port?.number ?? port?.name }
    return name ? [routed(target, entry, objectTitle(ingress), state)] : []
  }
  return [
    ...through(ingress.spec?.defaultBackend, '*/'),
    ...ingressPathsOf(ingress).flatMap(({ host, path = '/', backend }) => through(backend, host + path)),
  ]
}

function listAt(value: JsonValue | undefined, key: string, fallback: readonly JsonValue[] = []): readonly JsonValue[] {
  const list = jsonAtPath(value, key)
  return isList(list) && list.length > 0 ? list : fallback
}

function textAt(value: JsonValue, path: readonly string[], fallback: string): string {
  const text = jsonAtPath(value, ...path)
  return typeof text === 'string' ? text : fallback
}

/** A route whose parents are all Services belongs to a mesh. */
function ofRoute(route: Manifest, state: State): readonly Exposure[] {
  const { spec } = route.object
  if (listAt(spec, 'parentRefs').every((parent) => jsonAtPath(parent, 'kind') === 'Service')) return []
  const hosts = listAt(spec, 'hostnames', ['*']).map((host) => textAt(host, [], '*'))
  return listAt(spec, 'rules').flatMap((rule) => {
    const paths = listAt(rule, 'matches', [{}]).map((match) =>
      textAt(match, ['path', 'value'], kindOf(route) === 'HTTPRoute' ? '/' : ''),
    )
    const backends = listAt(rule, 'backendRefs')
      .filter((one) => textAt(one, ['kind'], 'Service') === 'Service' && jsonAtPath(one, 'weight') !== 0)
      .map((one) => ({
        namespace: textAt(one, ['namespace'], namespaceOf(route)),
        name: textAt(one, ['name'], ''),
        port: jsonAtPath(one, 'port'),
      }))
    return backends.flatMap((backend) =>
      hosts.flatMap((host) => paths.map((path) => routed(backend, host + path, titleOf(route), state))),
    )
  })
}

const exposuresOf = (state: State): readonly Exposure[] =>
  state.own.flatMap((manifest) => {
    if (isBuiltIn(manifest, 'Service')) return ofService(storedFormOf(manifest) as Service)
    if (isBuiltIn(manifest, 'Ingress')) return ofIngress(storedFormOf(manifest) as Ingress, state)
    return groupOf(manifest) === GATEWAY_API && kindOf(manifest).endsWith('Route') ? ofRoute(manifest, state) : []
  })

/** The cause is left out, so that renaming an Ingress or replacing it with an HTTPRoute is no change. */
const pathOf = ({ from, to, port, entry }: Exposure): string => `${from} ${to} ${port} ${entry}`

function beyond(
  exposures: readonly Exposure[],
  others: readonly Exposure[],
  change: ConnectionChange['change'],
): readonly ConnectionChange[] {
  const known = new Set(others.map(pathOf))
  const missing = exposures.filter((one) => !known.has(pathOf(one)))
  return [...groupBy(missing, ({ from, to, cause }) => `${from} ${to} ${cause}`).values()].map((group) => {
    const { from, to, cause } = group[0]!
    const entries = [...new Set(group.map(({ entry }) => entry))].join(', ')
    return {
      change,
      from,
      to,
      ports: [...new Set(group.flatMap(({ port }) => port ?? []))],
      cause: cause ? `${cause}: ${entries}` : entries,
    }
  })
}

export function exposureChanges(before: State, after: State): readonly ConnectionChange[] {
  const [old, next] = [exposuresOf(before), exposuresOf(after)]
  return [...beyond(next, old, 'opened'), ...beyond(old, next, 'closed')]
}
