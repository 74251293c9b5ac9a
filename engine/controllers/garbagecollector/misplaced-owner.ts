/**
 * Tells of objects whose owner is somewhere else, which the garbage collector takes for owners that are gone.
 *
 * Upstream: pkg/controller/garbagecollector/graph_builder.go
 */
import type { KubeObject } from '../../api/object.ts'
import { resourceNameOf } from '../../api/schema-table.ts'
import type { Command, View } from '../../client/controller.ts'
import { record } from '../ask.ts'
import { kindOfOwner } from './custom-kinds.ts'

/** An owner that lives in another namespace is no owner; somebody should be told. */
export function misplaced(view: View, object: KubeObject): readonly Command[] {
  const { namespace = '', ownerReferences = [] } = object.metadata
  return ownerReferences.flatMap((owner) => {
    const served = kindOfOwner(view, owner)
    const found =
      served?.namespaced && view.list(resourceNameOf(served)).find(({ metadata }) => metadata.uid === owner.uid)
    if (!found || found.metadata.namespace === namespace) return []
    const told = `[${owner.apiVersion}/${owner.kind}, namespace: ${namespace}, name: ${owner.name}, uid: ${owner.uid}]`
    const message = `ownerRef ${told} does not exist in namespace "${namespace}"`
    return [record(object, 'Warning', 'OwnerRefInvalidNamespace', message)]
  })
}
