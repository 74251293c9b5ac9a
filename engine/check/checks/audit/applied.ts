/**
 * Finds the objects of a real cluster that the variable `ready` covers in an audit. In a run, those are the objects
 * that kubefold has applied. An audit applies nothing, so a manifest of the Deployment `shop/web` stands for the live
 * object with that kind and name.
 */
import { keyFor } from '../../../api/object.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import type { World } from '../../../cluster/world.ts'
import { readinessAt, type StoredObjectRef } from '../../../conditions/functions/objects.ts'
import { definitionOf } from '../../../conditions/partial/custom-kind.ts'
import { ifRead, type Lookup } from '../../../etcd/coverage.ts'
import { resourceOfKind } from '../../load/observed/accept.ts'
import { hookEvents } from '../../model/objects/hooks.ts'
import { builtInKindOf, kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

/**
 * Whether the object can be expected in the cluster. A hook may be deleted once it has run, and a generated name is
 * unknown.
 */
const isLasting = (manifest: Manifest): boolean =>
  nameOf(manifest) !== undefined && hookEvents(manifest.object).length === 0

const lookupOf = (manifest: Manifest, resource: string, isNamespaced: boolean): Lookup => ({
  resource,
  namespace: isNamespaced ? namespaceOf(manifest) : undefined,
  name: nameOf(manifest),
})

export const builtInLookupsOf = (manifests: readonly Manifest[]): readonly Lookup[] =>
  manifests.filter(isLasting).flatMap((manifest) => {
    const served = builtInKindOf(manifest)
    return served ? lookupOf(manifest, resourceNameOf(served), served.namespaced) : []
  })

function customLookupOf(world: World, manifest: Manifest): Lookup {
  const name = { apiVersion: String(manifest.object.apiVersion), kind: kindOf(manifest) }
  const definition = definitionOf({ world }, name)
  const resource = definition?.metadata.name ?? resourceOfKind(name.apiVersion, name.kind)
  return lookupOf(manifest, resource, definition?.spec.scope !== 'Cluster')
}

/**
 * Returns references to the live objects that the manifests define. If some are known not to be ready, only those are returned, because
 * `ready` is then false whatever the others are, and they need not be read.
 */
export function appliedIn(world: World, manifests: readonly Manifest[]): readonly StoredObjectRef[] {
  const custom = manifests.filter((one) => isLasting(one) && !builtInKindOf(one))
  const all = [...builtInLookupsOf(manifests), ...custom.map((one) => customLookupOf(world, one))].map(
    ({ resource, namespace, name }) => ({ resource, key: keyFor(namespace, name!) }),
  )
  const unready = all.filter((ref) => ifRead(() => readinessAt(world, ref).status === 'not ready'))
  return unready.length > 0 ? unready : all
}
