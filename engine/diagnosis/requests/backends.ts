/** The references that Ingresses, HTTPRoutes and Gateways have in common: to a Service, a class and a controller. */

import { keyFor } from '../../api/object.ts'
import type { Service, ServicePort } from '../../api/types.generated.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { getObject, listObjects } from '../../etcd/store.ts'
import type { ServiceBackend } from '../../links/backends.ts'
import { resolveEdge, servicePortsFor } from '../../links/resolve.ts'
import { nearMissOf } from '../lookup/near-miss.ts'
import type { Chain, Inquiry, Link } from '../model/chain.ts'
import { explainedBy, followObject } from '../model/chain.ts'
import { getShows, inNamespace, kubectlShows } from '../model/evidence.ts'
import { intendedNameOf } from '../model/near-object.ts'
import type { ObjectReference } from '../model/subject.ts'
import { only, orElse, yamlShows } from './chains.ts'
import { serviceReference } from './endpoints.ts'
import { serviceMissing, servicesIn } from './names.ts'
import { whyServicePortFails } from './services.ts'

export interface Backend extends ServiceBackend {
  /** The Ingress or the HTTPRoute. */
  readonly object: ObjectReference
}

export const routerOf = ({ kind, name }: ObjectReference) => ({ kind, name })

export const serviceOfBackend = (world: World, { namespace, name }: Backend): Service | undefined =>
  getObject(storeOf(world), 'services', keyFor(namespace, name)) as Service | undefined

export const portOfBackend = (service: Service, { port }: Backend): ServicePort | undefined =>
  servicePortsFor(service, port ?? '')[0]

export const routedLink = ({ object, field, name }: Backend): Link => ({
  cause: { type: 'routed-to-service', ...routerOf(object), service: name },
  object,
  field,
  evidence: [yamlShows(object, `name: ${name}`)],
})

const MAX_LISTED = 5

/** Undefined if the Service and its port exist. */
export function brokenReferenceLink(world: World, backend: Backend): Link | undefined {
  const { object, field, namespace, name, port } = backend
  const service = serviceOfBackend(world, backend)
  if (resolveEdge(backend.edge, service).type === 'resolved') return undefined
  const values = { ...routerOf(object), service: name }
  if (!service) {
    const names = servicesIn(world, namespace).map(({ metadata }) => metadata.name)
    const near = nearMissOf(storeOf(world), { resource: 'services', kind: 'Service', namespace, name })
    const meant = intendedNameOf(near)
    const services = meant ? [meant] : names.filter((one) => one !== 'kubernetes').slice(0, MAX_LISTED)
    const elsewhere =
      near?.type === 'other-namespace' ? [kubectlShows(['get', 'services', '-A'], `${near.namespace} ${name}`)] : []
    return {
      cause: { type: 'route-backend-missing', ...values, namespace, services, near },
      object,
      field: [...field, 'name'],
      evidence: [yamlShows(object, `name: ${name}`), serviceMissing(name, namespace), ...elsewhere],
    }
  }
  const ports = (service.spec.ports ?? []).map((one) => String((typeof port === 'string' && one.name) || one.port))
  return {
    cause: { type: 'route-backend-port-unknown', ...values, port: String(port ?? ''), ports },
    object,
    field: [...field, 'port'],
    evidence: (service.spec.ports ?? [])
      .slice(0, 1)
      .map((one) =>
        yamlShows(
          serviceReference(service),
          typeof port === 'string' && one.name ? `name: ${one.name}` : `port: ${one.port}`,
        ),
      ),
  }
}

/** Why the requests that a rule sends to its Service fail. */
export function whyBackendFails(inquiry: Inquiry, backend: Backend): readonly Chain[] {
  const broken = brokenReferenceLink(inquiry.world, backend)
  if (broken) return only(broken)
  const service = serviceOfBackend(inquiry.world, backend)!
  const port = portOfBackend(service, backend)
  return port && service.spec.type !== 'ExternalName'
    ? explainedBy(routedLink(backend), whyServicePortFails(inquiry, service, port))
    : []
}

/** `resource` is that of the IngressClasses or the GatewayClasses. */
export function unknownClassLink(world: World, object: ObjectReference, resource: string, className?: string): Link {
  const classes = listObjects(storeOf(world), resource).map(({ metadata }) => metadata.name)
  const isIngress = object.kind === 'Ingress'
  const listed = kubectlShows(['get', resource.split('.')[0]!], classes[0] ?? 'No resources found')
  if (classes.length === 0)
    return { cause: { type: 'route-controller-missing', ...routerOf(object) }, object, evidence: [listed] }
  return {
    cause: { type: 'route-class-unknown', ...routerOf(object), ...(className && { className }), classes },
    object,
    field: ['spec', isIngress ? 'ingressClassName' : 'gatewayClassName'],
    evidence: [className ? yamlShows(object, className) : getShows(object, [], '<none>'), listed],
  }
}

/** `controller` is the workload of the proxy or of its controller, and has no ready Pod. */
export function whyControllerIsDown(
  inquiry: Inquiry,
  object: ObjectReference,
  controller: ObjectReference,
): readonly Chain[] {
  const down: Link = {
    cause: { type: 'route-controller-down', ...routerOf(object) },
    object: controller,
    evidence: [getShows(controller, [], ' 0')],
  }
  return orElse(explainedBy(down, followObject(inquiry, controller)), () => only(down))
}

export function missingCertificateLink(
  world: World,
  object: ObjectReference,
  field: readonly (string | number)[],
  namespace: string,
  secret: string,
): Link {
  const exists = getObject(storeOf(world), 'secrets', keyFor(namespace, secret)) !== undefined
  const near = exists
    ? undefined
    : nearMissOf(storeOf(world), { resource: 'secrets', kind: 'Secret', namespace, name: secret }, ['tls.crt'])
  return {
    cause: { type: 'route-certificate-missing', ...routerOf(object), secret, namespace, near },
    object,
    field,
    evidence: [kubectlShows(['get', 'secret', secret, ...inNamespace(namespace)], exists ? secret : 'not found')],
  }
}
