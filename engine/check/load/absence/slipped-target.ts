/** Finds the object that a link misses only by a slip, in its name or in its namespace. It is the same for every kind of link. */

import type { Service } from '../../../api/types.generated.ts'
import { isByName } from '../../../links/edge.ts'
import { withoutHashSuffix } from '../../../links/names/near-misses.ts'
import { isSlip } from '../../../links/names/slips.ts'
import { memoize } from '../../../std/cache.ts'
import { jsonKeysAt } from '../../../std/json-value.ts'
import { nameOf } from '../../model/objects/identity.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { type ClusterQueries, namespaceOrEmptyOf, queriesOf } from '../references/cluster-queries.ts'
import { type ObjectReference, type ReferenceByName, targetTitle } from '../references/edge.ts'
import { edgesOf } from '../references/edges.ts'
import { isOfKind, lookupIn } from '../references/lookup.ts'

type Link = Pick<ReferenceByName, 'from' | 'target' | 'purpose'>

export interface SlipSearch {
  readonly application: ManifestIndex
  /** The application is a chart, whose namespace `default` stands for the one that is chosen at the installation. */
  readonly isRelease: boolean
  /** The other objects that are certainly in the cluster. Anything may use them. */
  readonly others: readonly ClusterQueries[]
  /** Whether the application has another link of the same purpose to the object. By default, its references by name decide. */
  readonly isUsed?: (object: ObjectReference) => boolean
}

/** The references of an application, each as its purpose and the title of its target. */
export const referencesIn = memoize(({ manifests }: ManifestIndex): ReadonlySet<string> => {
  const edges = manifests.flatMap(edgesOf).filter(isByName)
  return new Set(edges.map(({ purpose, target }) => `${purpose} ${targetTitle(target)}`))
})

const namesIn = (objects: ClusterQueries, target: ObjectReference): readonly string[] => [
  ...lookupIn([objects])
    .ofKindInNamespace(target)
    .flatMap((one) => nameOf(one) ?? []),
  ...objects.generatedIn(target.kind, target.namespace).map(({ name }) => name),
]

/** A manifest without a namespace goes where `kubectl apply -n` puts it. */
const hasWrittenNamespace = ({ object }: Manifest): boolean => typeof writtenMetadata(object).namespace === 'string'

/** Controllers copy a Secret or a ConfigMap to other namespaces if an annotation or a label asks for it. */
const mayBeCopied = ({ object }: Manifest): boolean =>
  ['annotations', 'labels'].some((field) =>
    jsonKeysAt(object, 'metadata', field).some((key) => /reflect|replicat|sync$|mirror|clone/.test(key)),
  )

/**
 * An object of the application with the right name in another namespace, where nothing uses it or whose name is mistyped. It counts only
 * if both namespaces are written in the files.
 */
function misplacedTarget(
  { from, target }: Link,
  own: ClusterQueries,
  isUsed: (object: ObjectReference) => boolean,
  isRelease: boolean,
): ObjectReference | undefined {
  if (target.namespace === namespaceOrEmptyOf(from) && !hasWrittenNamespace(from)) return undefined
  // A link into a namespace of others may mean their object.
  const isOwnNamespace = target.namespace === namespaceOrEmptyOf(from) || own.hasSelected(target.namespace, {})
  const isStray = (object: ObjectReference): boolean =>
    isOwnNamespace && !(isRelease && [object.namespace, target.namespace].includes('default')) && !isUsed(object)
  return own
    .withName(target.name)
    .filter((one) => isOfKind(one, target) && hasWrittenNamespace(one) && !mayBeCopied(one))
    .map((one) => ({ ...target, namespace: namespaceOrEmptyOf(one) }))
    .find((one) => isStray(one) || isSlip(target.namespace, one.namespace, { isUsed: isUsed(one) }))
}

/** The link names a workload instead of its Service, which nothing else can reach or uses. */
function serviceOfWorkload(
  { target }: Link,
  own: ClusterQueries,
  isUsed: (object: ObjectReference) => boolean,
): ObjectReference | undefined {
  if (target.kind !== 'Service' || own.withName(target.name).length === 0) return undefined
  const { podsOf } = lookupIn([own])
  const [service, ...more] = own
    .allInNamespace<Service>('Service', target.namespace)
    .filter(({ manifest }) => podsOf(manifest).some(({ name }) => name === target.name))
  const isInternal = (service?.object.spec?.type ?? 'ClusterIP') === 'ClusterIP'
  return service && more.length === 0 && isInternal && !isUsed(service) ? { ...target, name: service.name } : undefined
}

export function slippedTarget(link: Link, search: SlipSearch): ObjectReference | undefined {
  const { target, purpose } = link
  const { application, others } = search
  const isUsed =
    search.isUsed ?? ((one: ObjectReference) => referencesIn(application).has(`${purpose} ${targetTitle(one)}`))
  const own = queriesOf(application)
  // kustomize adds the hash of a generated object only to the references that are spelt correctly.
  const name =
    namesIn(own, target).find((one) =>
      isSlip(target.name, withoutHashSuffix(one), { isUsed: isUsed({ ...target, name: one }) }),
    ) ?? others.flatMap((objects) => namesIn(objects, target)).find((one) => isSlip(target.name, one, { isUsed: true }))
  if (name !== undefined) return { ...target, name: withoutHashSuffix(name) }
  return misplacedTarget(link, own, isUsed, search.isRelease) ?? serviceOfWorkload(link, own, isUsed)
}
