/**
 * Reports cross-namespace owner references, which the garbage collector treats as absent owners.
 *
 * Upstream: pkg/controller/garbagecollector/graph_builder.go
 */
import type { KubeObject } from '../../api/object.ts'
import { resourceNameOf } from '../../api/schema-table.ts'
import type { Command, View } from '../../client/controller.ts'
import { record } from '../requests.ts'
import { kindOfOwner } from './custom-kinds.ts'

/** Records an OwnerRefInvalidNamespace Event for each owner in another namespace. */
export function reportInvalidNamespaceOwners(view: View, object: KubeObject): readonly Command[] {
  const { namespace = '', ownerReferences = [] } = object.metadata
  return ownerReferences.flatMap((owner) => {
    const served = kindOfOwner(view, owner)
    const found =
      served?.namespaced && view.list(resourceNameOf(served)).find(({ metadata }) => metadata.uid === owner.uid)
    if (!found || found.metadata.namespace === namespace) return []
    const reference = `[${owner.apiVersion}/${owner.kind}, namespace: ${namespace}, name: ${owner.name}, uid: ${owner.uid}]`
    const message = `ownerRef ${reference} does not exist in namespace "${namespace}"`
    return [record(object, 'Warning', 'OwnerRefInvalidNamespace', message)]
  })
}
