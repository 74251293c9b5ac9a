/**
 * The Gateway API controller. It creates a data plane Deployment for each Gateway, and writes the status of
 * GatewayClasses, Gateways and HTTPRoutes. It acts as its ServiceAccount, and only while its Pod is ready.
 *
 * Left out: route kinds other than HTTPRoute, GatewayClass parameters, ListenerSets and BackendTLSPolicies.
 */
import { equalJson } from '../../api/equal.ts'
import { controllerOf, isDeleting, type Key, type KubeObject, keyOf, type ResourceName } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { type Change, type Command, type Controller, CUSTOM, type View } from '../../client/controller.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { seconds } from '../../std/time.ts'
import { requestCommand } from '../requests.ts'
import { conditionsOf, trueUnless } from './conditions.ts'
import { addressesOf, ensureDataPlane } from './data-plane.ts'
import {
  CLASSES,
  CONTROLLER,
  GATEWAYS,
  type Gateway,
  type GatewayClass,
  GRANTS,
  type HttpRoute,
  isConditionError,
  ROUTES,
} from './objects.ts'
import { gatewayStatus, isManagedGateway, routeStatus, servedListeners } from './status.ts'

/** The `app` label of its Pods in engine/cluster/presets/manifests/gateway-api.yaml. */
const NAME = 'gateway-controller'

type WithStatus = KubeObject & { readonly status?: unknown }

/** Updates the status only if it changed. */
function updateStatusIfChanged(resource: ResourceName, object: WithStatus, status: unknown): readonly Command[] {
  if (equalJson(object.status, status)) return []
  const { namespace, name } = object.metadata
  const objectRef = namespace === undefined ? { name } : { namespace, name }
  return [
    requestCommand({ verb: 'update', resource, subresource: 'status', ...objectRef, body: { ...object, status } }),
  ]
}

function syncGatewayClass(view: View, key: Key): readonly Command[] {
  const found = view.get<GatewayClass>(CLASSES, key)
  if (found?.spec.controllerName !== CONTROLLER) return []
  const { parametersRef } = found.spec
  const error = parametersRef && { reason: 'InvalidParameters', message: 'parametersRef is not supported' }
  const desired = [trueUnless('Accepted', error, 'the class is accepted')]
  return updateStatusIfChanged(CLASSES, found, {
    conditions: conditionsOf(found, found.status?.conditions, view.now, desired),
  })
}

function syncGateway(view: View, key: Key): readonly Command[] {
  const gateway = view.get<Gateway>(GATEWAYS, key)
  if (!gateway || isDeleting(gateway) || !isManagedGateway(view, gateway)) return []
  const listeners = servedListeners(view, gateway)
  const addresses = addressesOf(view, gateway)
  return [
    ...(listeners.length > 0 ? ensureDataPlane(view, gateway, listeners) : []),
    ...updateStatusIfChanged(GATEWAYS, gateway, gatewayStatus(view, gateway, addresses)),
    ...(listeners.length > 0 && isConditionError(addresses)
      ? [{ kind: 'requeueAfter', after: seconds(2) } as const]
      : []),
  ]
}

function syncRoute(view: View, key: Key): readonly Command[] {
  const route = view.get<HttpRoute>(ROUTES, key)
  if (!route) return []
  const status = routeStatus(view, route)
  return status?.parents?.length || route.status?.parents?.length ? updateStatusIfChanged(ROUTES, route, status) : []
}

const SYNC_BY_RESOURCE: Readonly<Record<ResourceName, (view: View, key: Key) => readonly Command[]>> = {
  [CLASSES]: syncGatewayClass,
  [GATEWAYS]: syncGateway,
  [ROUTES]: syncRoute,
}

/** Queue keys are prefixed with the resource name. */
function reconcile(view: View, key: Key): readonly Command[] {
  const isRunning = view.byIndex<Pod>('pods', 'label', `kube-system/app=${NAME}`).some((pod) => isPodReady(pod))
  if (!isRunning) return []
  const slash = key.indexOf('/')
  return SYNC_BY_RESOURCE[key.slice(0, slash)]!(view, key.slice(slash + 1))
}

const keysIn = (view: View, ...resources: readonly ResourceName[]): readonly Key[] =>
  resources.flatMap((resource) => view.list(resource).map((object) => `${resource}/${keyOf(object)}`))

const allKeys = (_change: Change, view: View): readonly Key[] => keysIn(view, CLASSES, GATEWAYS, ROUTES)

/** A route enqueues the Gateways, a Gateway the routes, and a class or a ReferenceGrant everything. */
function keysOf(change: Change, view: View): readonly Key[] {
  const { resource, key } = change
  if (resource === CLASSES || resource === GRANTS) return allKeys(change, view)
  if (resource === GATEWAYS) return [`${GATEWAYS}/${key}`, ...keysIn(view, ROUTES)]
  return resource === ROUTES ? [`${ROUTES}/${key}`, ...keysIn(view, GATEWAYS)] : []
}

/** A data plane Deployment enqueues its Gateway. The controller's own Deployment enqueues everything. */
function keysOfDeployment(change: Change, view: View): readonly Key[] {
  const deployment = (change.after ?? change.before)!
  const owner = controllerOf(deployment)
  if (owner?.kind === 'Gateway') return [`${GATEWAYS}/${deployment.metadata.namespace}/${owner.name}`]
  return deployment.metadata.name === NAME ? allKeys(change, view) : []
}

export const gatewayController: Controller = {
  name: NAME,
  workers: 1,
  watches: {
    'customresourcedefinitions.apiextensions.k8s.io': () => [],
    [CUSTOM]: keysOf,
    'deployments.apps': keysOfDeployment,
    namespaces: allKeys,
    secrets: allKeys,
    services: allKeys,
  },
  reconcile,
}
