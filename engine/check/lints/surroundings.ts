/** Looks up what a manifest refers to, in its own application and in those that share its cluster. */
import type { KubeObject } from '../../api/object.ts'
import type { Service } from '../../api/types.generated.ts'
import { memoize } from '../../std/cache.ts'
import { groupBy } from '../../std/group-by.ts'
import { generatedObjects, isKnownProducer } from '../cluster/generated-objects.ts'
import { mayCreate } from '../cluster/operators.ts'
import { groupOf, kindOf, nameOf, namespaceOf } from '../manifests/identity.ts'
import { inventoryOf } from '../manifests/inventory.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { type IndexedScene, isInNeighbour, knowsAllPods } from './indexed-scene.ts'
import { type Scene, storedObject } from './scene.ts'
import { joinNames } from './wording.ts'

export const ownManifests = ({ manifests, applied, unvalidated = [] }: Scene): readonly Manifest[] =>
  manifests ?? [...applied.map(({ manifest }) => manifest), ...unvalidated]

export const surroundingsOf = memoize((scene: Scene) => {
  const inventories = [inventoryOf(ownManifests(scene)), ...(scene.neighbours ?? [])]
  const manifests = [...new Set(inventories.flatMap((one) => one.manifests))]
  return {
    inventories,
    byKind: groupBy(manifests, kindOf),
    byNamespace: groupBy(manifests, namespaceOf),
    generated: generatedObjects(manifests),
  }
})

/** The object as a manifest defines it. Placeholders for assumed objects are left out. */
export const definedObject = <T extends KubeObject>(scene: Scene, kind: string, namespace: string, name: string) =>
  surroundingsOf(scene)
    .inventories.map(({ find }) => find<T>(kind, namespace, name)?.object)
    .find(Boolean)

/** Outside an environment, another application may define a different Service of the same name. */
export const serviceNamed = (scene: Scene, namespace: string, name: string): Service | undefined =>
  storedObject<Service>(scene.world, 'services', namespace, name) ??
  (scene.unrenderedIn && definedObject<Service>(scene, 'Service', namespace, name))

const DEPLOYS = /\.fluxcd\.io$|^argoproj\.io Application/
const SERVES_NOTHING = /(?:Policy|Schedule|Backup|Restore|Snapshot|Dashboard|ReplicationSource|ReplicationDestination)$/

/** Operators name an object after the custom resource or its kind, unless the resource spells the name out. */
export function mayCreateNamed(manifest: Manifest, resource: string, wanted: string): boolean {
  const [group, kind, name = ''] = [groupOf(manifest), kindOf(manifest), nameOf(manifest)]
  if (DEPLOYS.test(group) || DEPLOYS.test(`${group} ${kind}`) || SERVES_NOTHING.test(kind)) return false
  if (!mayCreate(manifest, resource) || isKnownProducer(manifest)) return false
  const isRelated = wanted.includes(name) || name.includes(wanted) || wanted.startsWith(kind.toLowerCase())
  return isRelated || JSON.stringify(manifest.object).includes(`"${wanted}"`)
}

/** A chart may create any Service, but hardly one that is named after a workload which its release does not mention. */
function mayDeployService(scene: IndexedScene, deployer: Manifest, service: string): boolean {
  const owner = scene.entries.find(({ pod, object }) => pod && service.startsWith(`${object.metadata.name}-`))
  if (!owner || kindOf(deployer) !== 'HelmRelease' || service.includes(nameOf(deployer) ?? '')) return true
  return JSON.stringify(deployer.object).includes(`${owner.object.metadata.name}`)
}

/** Whether the environment shows what a namespace holds. If it has no workloads there, those are deployed separately. */
function knowsNamespace(scene: Scene, namespace: string): boolean {
  if (scene.hasUnreadInput || namespace === 'kube-system') return false
  return surroundingsOf(scene).inventories.some(({ selected }) => selected(namespace, {}).length > 0)
}

/** Whether the cluster, another application, an operator or input that was not read may provide a Service. */
export function mayBeProvided(scene: IndexedScene, namespace: string, name: string): boolean {
  if (scene.hasUnreadInput || serviceNamed(scene, namespace, name) || isInNeighbour(scene, 'Service', namespace, name))
    return true
  if (scene.unrenderedIn?.(namespace).some((one) => mayDeployService(scene, one, name))) return true
  return (surroundingsOf(scene).byNamespace.get(namespace) ?? []).some((one) => mayCreateNamed(one, 'services', name))
}

/** Whether it is certain that a Service does not exist. */
export function lacksService(scene: IndexedScene, namespace: string, name: string): boolean {
  if (serviceNamed(scene, namespace, name) || isInNeighbour(scene, 'Service', namespace, name)) return false
  if (!scene.unrenderedIn) return knowsAllPods(scene, namespace)
  return knowsNamespace(scene, namespace) && !mayBeProvided(scene, namespace, name)
}

/** `has no port 81, only 80 ("http")`, or undefined if the Service has the port. */
export function missingPort({ spec }: Service, wanted: number | string | undefined): string | undefined {
  const { ports = [], type } = spec ?? {}
  if (type === 'ExternalName' || ports.some(({ name, port }) => name === wanted || port === wanted)) return undefined
  const offered = ports.map(({ name, port }) => (name ? `${port} ("${name}")` : `${port}`))
  return `has no port ${JSON.stringify(wanted)}${offered.length > 0 ? `, only ${joinNames(offered)}` : ''}`
}
