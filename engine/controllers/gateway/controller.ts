/**
 * The controller behind a GatewayClass: it gives each Gateway a door (door.ts) and says in the status of Gateways and routes what became of
 * them. Like the Ingress controller it acts only where its Pod runs, and as its ServiceAccount.
 *
 * Left out: routes of other kinds than HTTPRoute, parameters of a class, ListenerSets, BackendTLSPolicies.
 */
import { equalJson } from '../../api/equal.ts'
import { controllerOf, isDeleting, type Key, type KubeObject, keyOf, type ResourceName } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { type Change, type Command, type Controller, CUSTOM, type View } from '../../client/controller.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { seconds } from '../../std/time.ts'
import { asking } from '../ask.ts'
import { conditionsOf, holdsUnless } from './conditions.ts'
import { addressesOf, openDoor } from './door.ts'
import {
  CLASSES,
  CONTROLLER,
  GATEWAYS,
  type Gateway,
  type GatewayClass,
  GRANTS,
  type HttpRoute,
  isRefusal,
  ROUTES,
} from './objects.ts'
import { gatewayStatus, isMine, routeStatus, servedListeners } from './statuses.ts'

/** As the manifest in engine/cluster/presets/manifests/gateway-api.yaml calls its Pods. */
const NAME = 'gateway-controller'

type WithStatus = KubeObject & { readonly status?: unknown }

/** Only when it says something new. */
function tell(resource: ResourceName, object: WithStatus, status: unknown): readonly Command[] {
  if (equalJson(object.status, status)) return []
  const { namespace, name } = object.metadata
  const place = namespace === undefined ? { name } : { namespace, name }
  return [asking({ verb: 'update', resource, subresource: 'status', ...place, body: { ...object, status } })]
}

function acceptClass(view: View, key: Key): readonly Command[] {
  const found = view.get<GatewayClass>(CLASSES, key)
  if (found?.spec.controllerName !== CONTROLLER) return []
  const { parametersRef } = found.spec
  const refusal = parametersRef && { reason: 'InvalidParameters', message: 'parametersRef is not supported' }
  const said = [holdsUnless('Accepted', refusal, 'the class is accepted')]
  return tell(CLASSES, found, { conditions: conditionsOf(found, found.status?.conditions, view.now, said) })
}

function serveGateway(view: View, key: Key): readonly Command[] {
  const gateway = view.get<Gateway>(GATEWAYS, key)
  if (!gateway || isDeleting(gateway) || !isMine(view, gateway)) return []
  const listeners = servedListeners(view, gateway)
  const addresses = addressesOf(view, gateway)
  return [
    ...(listeners.length > 0 ? openDoor(view, gateway, listeners) : []),
    ...tell(GATEWAYS, gateway, gatewayStatus(view, gateway, addresses)),
    ...(listeners.length > 0 && isRefusal(addresses) ? [{ do: 'lookAgain', after: seconds(2) } as const] : []),
  ]
}

function tellRoute(view: View, key: Key): readonly Command[] {
  const route = view.get<HttpRoute>(ROUTES, key)
  if (!route) return []
  const status = routeStatus(view, route)
  return status?.parents?.length || route.status?.parents?.length ? tell(ROUTES, route, status) : []
}

const WORK: Readonly<Record<ResourceName, (view: View, key: Key) => readonly Command[]>> = {
  [CLASSES]: acceptClass,
  [GATEWAYS]: serveGateway,
  [ROUTES]: tellRoute,
}

/** Its keys begin with the resource. */
function reconcile(view: View, key: Key): readonly Command[] {
  const isUp = view.by<Pod>('pods', 'label', `kube-system/app=${NAME}`).some((pod) => isPodReady(pod))
  if (!isUp) return []
  const slash = key.indexOf('/')
  return WORK[key.slice(0, slash)]!(view, key.slice(slash + 1))
}

const keysIn = (view: View, ...resources: readonly ResourceName[]): readonly Key[] =>
  resources.flatMap((resource) => view.list(resource).map((object) => `${resource}/${keyOf(object)}`))

const everything = (_change: Change, view: View): readonly Key[] => keysIn(view, CLASSES, GATEWAYS, ROUTES)

/** A route tells on its parents, a Gateway on its routes, and a class and a grant on everybody. */
function keysOf(change: Change, view: View): readonly Key[] {
  const { resource, key } = change
  if (resource === CLASSES || resource === GRANTS) return everything(change, view)
  if (resource === GATEWAYS) return [`${GATEWAYS}/${key}`, ...keysIn(view, ROUTES)]
  return resource === ROUTES ? [`${ROUTES}/${key}`, ...keysIn(view, GATEWAYS)] : []
}

/** That of a Gateway, or its own: when it comes up it looks at everything. */
function keysOfDeployment(change: Change, view: View): readonly Key[] {
  const deployment = (change.after ?? change.before)!
  const owner = controllerOf(deployment)
  if (owner?.kind === 'Gateway') return [`${GATEWAYS}/${deployment.metadata.namespace}/${owner.name}`]
  return deployment.metadata.name === NAME ? everything(change, view) : []
}

export const gatewayController: Controller = {
  name: NAME,
  workers: 1,
  watches: {
    'customresourcedefinitions.apiextensions.k8s.io': () => [],
    [CUSTOM]: keysOf,
    'deployments.apps': keysOfDeployment,
    namespaces: everything,
    secrets: everything,
    services: everything,
  },
  reconcile,
}
