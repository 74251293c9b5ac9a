/** Objects that wait for a controller which does not run in the simulated cluster. */

import type { KubeObject } from '../../api/object.ts'
import type { Ingress } from '../../api/types.generated.ts'
import { hasUnenforcedPolicies } from '../../cluster/policy-agents.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { DISK_DRIVER } from '../../controllers/csi/disks.ts'
import { CONTROLLER as GATEWAY_CONTROLLER } from '../../controllers/gateway/objects.ts'
import { CLASSES, classNameOf, NGINX_CONTROLLER, OWN_CONTROLLER } from '../../controllers/ingress/ingress-class.ts'
import { getObject } from '../../etcd/store.ts'
import { jsonAtPath, jsonTextAt } from '../../std/json-value.ts'
import { type NoticeLog, noticeQuotedIn } from '../../std/notice.ts'
import type { ControllerRole } from '../causes/gaps/not-modelled.ts'
import { type Chain, type Evidence, type Link, rootOf } from '../model/chain.ts'
import { getShows } from '../model/evidence.ts'
import type { ObjectReference } from '../model/subject.ts'

export const controllerGap = (
  role: ControllerRole,
  name: string,
  object: ObjectReference,
  ...evidence: readonly Evidence[]
): Link => ({ cause: { type: 'gap-in-controller', role, name }, object, evidence })

export function ingressGap(world: World, ingress: Ingress, object: ObjectReference): Link | undefined {
  const name = classNameOf(ingress) ?? ''
  const controller = jsonTextAt(getObject(storeOf(world), CLASSES, name), 'spec', 'controller')
  if (['', OWN_CONTROLLER, NGINX_CONTROLLER].includes(controller)) return undefined
  return controllerGap(
    'ingress',
    controller,
    object,
    getShows({ resource: CLASSES, kind: 'IngressClass', name }, [], controller),
  )
}

function gatewayGap(world: World, gateway: KubeObject, object: ObjectReference): Link | undefined {
  const name = jsonTextAt(gateway, 'spec', 'gatewayClassName')
  const gatewayClass = getObject(storeOf(world), 'gatewayclasses.gateway.networking.k8s.io', name)
  const controller = jsonTextAt(gatewayClass, 'spec', 'controllerName')
  return ['', GATEWAY_CONTROLLER].includes(controller) ? undefined : controllerGap('gateway', controller, object)
}

/** Simulated controllers act on the custom resources of these groups. */
const MODELLED_GROUPS = /\.(?:gateway\.networking\.k8s\.io|snapshot\.storage\.k8s\.io|crd\.projectcalico\.org)$/

/** A controller that has seen the object would usually have written its status, or added a finalizer. */
function operatorGap(world: World, stored: KubeObject, object: ObjectReference): Link | undefined {
  const { resource } = object
  const isCustom = getObject(storeOf(world), 'customresourcedefinitions.apiextensions.k8s.io', resource) !== undefined
  const isUntouched = jsonAtPath(stored, 'status') === undefined && !stored.metadata.finalizers
  return isCustom && isUntouched && !MODELLED_GROUPS.test(resource)
    ? controllerGap('operator', resource, object)
    : undefined
}

/** Undefined if the object has its effect in the simulated cluster, as far as is known. */
export function inertObjectGap(world: World, stored: KubeObject, object: ObjectReference): Link | undefined {
  switch (object.resource) {
    case 'ingresses.networking.k8s.io':
      return ingressGap(world, stored as Ingress, object)
    case 'gateways.gateway.networking.k8s.io':
      return gatewayGap(world, stored, object)
    case 'networkpolicies.networking.k8s.io':
      return hasUnenforcedPolicies(world) ? { cause: { type: 'gap-in-enforcement' }, object, evidence: [] } : undefined
    default:
      return operatorGap(world, stored, object)
  }
}

/** Replaces a root cause that only quotes a component, if the component speaks of something that does not run here. */
export function withComponentGap(chain: Chain, raised: NoticeLog | undefined): Chain {
  const { cause, object, evidence } = rootOf(chain)
  if (!object || !('message' in cause) || typeof cause.message !== 'string') return chain
  const notice = noticeQuotedIn(cause.message, raised)?.text
  if (notice) return [...chain.slice(0, -1), { cause: { type: 'gap-reported', notice }, object, evidence }]
  const driver = /driver name (\S+) not found in the list of registered CSI drivers/.exec(cause.message)?.[1]
  return driver && driver !== DISK_DRIVER
    ? [...chain.slice(0, -1), controllerGap('volume-driver', driver, object, ...evidence)]
    : chain
}
