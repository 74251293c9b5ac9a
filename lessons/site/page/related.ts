/** Finds the objects related to the selection, which the map highlights. */
import type { Scene } from '../worker/scene.ts'
import type { Selection } from './connection.ts'

const namespaceOf = (key: string): string => key.slice(0, key.indexOf('/') + 1)

function setsOf({ replicaSets }: Scene, { resource, key }: Selection): readonly string[] {
  if (resource === 'replicasets.apps') return [key]
  const made = replicaSets.filter((set) => namespaceOf(set.key) + set.owner === key)
  return resource === 'deployments.apps' ? made.map((set) => set.key) : []
}

/** The keys of the selected Service, or of the selected Ingress's backends. */
export function chosenServices({ ingresses }: Scene, chosen: Selection | undefined): ReadonlySet<string> {
  if (chosen?.resource === 'services') return new Set([chosen.key])
  const ingress = chosen?.resource === 'ingresses.networking.k8s.io' && ingresses.find(({ key }) => key === chosen.key)
  return new Set(ingress ? ingress.services : [])
}

/** The keys of the Pods behind a Service or an Ingress, or owned by a Deployment or a ReplicaSet. */
export function podsBehind(scene: Scene, chosen: Selection | undefined): ReadonlySet<string> {
  if (!chosen) return new Set()
  const doors = chosenServices(scene, chosen)
  if (doors.size > 0)
    return new Set(
      scene.services.flatMap(({ key, endpoints }) => (doors.has(key) ? endpoints.map(({ pod }) => pod) : [])),
    )
  const sets = new Set(setsOf(scene, chosen))
  return new Set(scene.pods.filter((pod) => sets.has(`${pod.namespace}/${pod.owner}`)).map(({ key }) => key))
}
