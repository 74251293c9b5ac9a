/** Builds the Scene of a dump. It has the objects that were read, and marks nothing because of an object that was not. */
import { nameOf, namespaceOf, type ResourceName } from '#engine/api/object.ts'
import { atObservedMoment, storeOf, type World } from '#engine/cluster/world.ts'
import { lenientWorld } from '#engine/diagnosis/lookup/observed.ts'
import { ifRead, isAnswered } from '#engine/etcd/coverage.ts'
import { getObject } from '#engine/etcd/store.ts'
import type { BackendView, RouteView } from './route-views.ts'
import { type PodView, type Scene, type ServiceView, sceneOf } from './scene.ts'

/** The objects that were read, at the moment of the dump. A lookup of anything else finds nothing. */
export const seenWorld = (world: World): World => lenientWorld(atObservedMoment(world))

/** Whether the dump lists this resource in the namespace of an object's key. */
export const isListedBeside = (world: World, resource: ResourceName, key: string): boolean =>
  isAnswered(storeOf(world).coverage!, { resource, namespace: namespaceOf(key) })

/** The dump has the object, or shows that it does not exist. */
const isKnown = (world: World, resource: ResourceName, key: string): boolean =>
  nameOf(key) !== '' && ifRead(() => [getObject(storeOf(world), resource, key)]) !== undefined

const observedPod = (world: World, pod: PodView): PodView => ({
  ...pod,
  claims: pod.claims.filter(({ name }) => isKnown(world, 'persistentvolumeclaims', `${pod.namespace}/${name}`)),
})

/** Without the Pods, a Service that has no ready endpoint may only be waiting for them to start. */
function observedService(world: World, service: ServiceView): ServiceView {
  const isRead = ['endpointslices.discovery.k8s.io', 'pods'].every((one) => isListedBeside(world, one, service.key))
  return isRead ? service : { ...service, isUnhealthy: false, hasUnreadEndpoints: true }
}

function observedBackend(world: World, backend: BackendView): BackendView {
  const { key, problem } = backend
  const areGrantsUnread =
    problem === 'notPermitted' && !isListedBeside(world, 'referencegrants.gateway.networking.k8s.io', key)
  return isKnown(world, 'services', key) && !areGrantsUnread ? backend : { key }
}

function observedRoute(world: World, route: RouteView, unhealthyServices: ReadonlySet<string>): RouteView {
  const backends = route.backends.map((backend) => observedBackend(world, backend))
  const isUnhealthy = backends.some(({ key, problem }) => problem !== undefined || unhealthyServices.has(key))
  return { ...route, backends, isUnhealthy }
}

export function observedScene(world: World): Scene {
  const scene = sceneOf(seenWorld(world), [])
  const services = scene.services.map((service) => observedService(world, service))
  const unhealthyServices = new Set(services.flatMap(({ key, isUnhealthy }) => (isUnhealthy ? key : [])))
  return {
    ...scene,
    components: [],
    pods: scene.pods.map((pod) => observedPod(world, pod)),
    services,
    routes: scene.routes.map((route) => observedRoute(world, route, unhealthyServices)),
  }
}
