/** Finds the objects of a real cluster that the variable `ready` covers: those that the manifests of the Check define. */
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

/** A hook may be deleted once it has run. */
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

/** If some are known not to be ready, only those are returned, because the others cannot change the result. */
export function appliedIn(world: World, manifests: readonly Manifest[]): readonly StoredObjectRef[] {
  const custom = manifests.filter((one) => isLasting(one) && !builtInKindOf(one))
  const all = [...builtInLookupsOf(manifests), ...custom.map((one) => customLookupOf(world, one))].map(
    ({ resource, namespace, name }) => ({ resource, key: keyFor(namespace, name!) }),
  )
  const unready = all.filter((ref) => ifRead(() => readinessAt(world, ref).status === 'not ready'))
  return unready.length > 0 ? unready : all
}
