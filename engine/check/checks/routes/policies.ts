/** Finds the custom resources, such as those of a service mesh, that may apply to a route. No controller acts on them in the simulation. */
import type { KubeObject } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { isMap, type JsonValue, jsonAtPath, jsonMapAt } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { builtInKindOf, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { isUnmodelledRoutingObject } from '../traffic/unmodelled-routing.ts'

/** What the requests of one client pass. */
export interface RouteMembers {
  /** Services, Ingresses, HTTPRoutes and Gateways. */
  readonly objects: readonly KubeObject[]
  readonly pods: readonly Pod[]
  readonly hosts: readonly string[]
}

const valuesAt = ({ object }: Manifest, ...path: readonly string[]): readonly JsonValue[] =>
  [jsonAtPath(object, 'spec', ...path) ?? []].flat()

const targetsOf = (manifest: Manifest): readonly JsonValue[] =>
  ['targetRef', 'targetRefs'].flatMap((field) => valuesAt(manifest, field))

const ATTACHABLE_KINDS: readonly unknown[] = ['Service', 'Ingress', 'HTTPRoute', 'Gateway']

/** These act only through an object that names them, which is doubted itself, or are an entrance that traffic cannot take. */
const PASSIVE_KIND =
  /^(?:Middleware(?:TCP)?|TLS(?:Option|Store)|ServersTransport|TraefikService|IngressRoute(?:TCP|UDP)?|Route|(?:TCP|TLS|UDP)Route|Gateway|(?:Backend|Frontend)Config|ManagedCertificate|Kong(?:Plugin|Consumer)|TargetGroupBinding|MetricTemplate|AlertProvider)$/

/** An object of a known routing API, or a policy of any API that is attached as in the Gateway API. */
export function mayRouteRequests(manifest: Manifest): boolean {
  if (isUnmodelledRoutingObject(manifest)) return !PASSIVE_KIND.test(kindOf(manifest))
  const isAttached = targetsOf(manifest).some((target) => ATTACHABLE_KINDS.includes(jsonAtPath(target, 'kind')))
  return isAttached && !builtInKindOf(manifest)
}

const MESH_ROOT_NAMESPACE = 'istio-system'

/** Whether the hosts, targets or Pods that the object names are on the route. One that names none applies to its namespace. */
export function mayApplyTo(manifest: Manifest, { objects, pods, hosts }: RouteMembers): boolean {
  const hasName = (name: unknown): boolean => objects.some(({ metadata }) => metadata.name === name)
  const namedHosts = [['host'], ['hosts'], ['hostnames'], ['virtualhost', 'fqdn']]
    .flatMap((path) => valuesAt(manifest, ...path))
    .map(String)
  if (namedHosts.length > 0)
    return namedHosts.some((host) => host.includes('*') || hosts.includes(host) || hasName(host.split('.')[0]))
  const { namespace } = writtenMetadata(manifest.object)
  const isInScope = ({ metadata }: KubeObject): boolean =>
    namespace === undefined || namespace === MESH_ROOT_NAMESPACE || namespace === metadata.namespace
  const targets = [...targetsOf(manifest), ...valuesAt(manifest, 'parentRefs')]
  if (targets.length > 0)
    return targets.some((target) => {
      const name = jsonAtPath(target, 'name')
      // The Gateway of a route need not be in the manifests.
      const isParent = (object: KubeObject): boolean =>
        [jsonAtPath(object, 'spec', 'parentRefs') ?? []].flat().some((parent) => jsonAtPath(parent, 'name') === name)
      return hasName(name) || objects.some(isParent)
    })
  const [selector] = ['selector', 'workloadSelector', 'endpointSelector', 'podSelector']
    .flatMap((field) => valuesAt(manifest, field))
    .filter(isMap)
  // Cilium prefixes a key with its source, as in `k8s:app`, and has keys that are not labels of the Pod.
  const labels = Object.entries({ ...jsonMapAt(selector, 'matchLabels'), ...jsonMapAt(selector, 'labels') }).filter(
    ([key]) => !key.includes(':') && !key.startsWith('io.'),
  )
  return pods.some(
    (pod) => isInScope(pod) && labels.every(([key, value]) => getOwn(pod.metadata.labels, key) === value),
  )
}
