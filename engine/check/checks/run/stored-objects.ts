/**
 * Puts objects straight into the store of a snapshot, to ask "would the condition still hold if …?", for example if a
 * Pod were on another node. The result can be evaluated but not simulated, because no component has seen the changes.
 */

import { type KubeObject, keyOf } from '../../../api/object.ts'
import { kindOfObject, resourceNameOf } from '../../../api/schema-table.ts'
import { indexRules } from '../../../apiserver/indexes.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { put } from '../../../etcd/store.ts'

/** The objects must be of built-in kinds. */
export function withStoredObjects(state: Snapshot, objects: readonly KubeObject[]): Snapshot {
  const { world } = state
  let { store } = world.server
  for (const object of objects) {
    const resource = resourceNameOf(kindOfObject(object.apiVersion, object.kind)!)
    store = put(store, indexRules, resource, keyOf(object), object)[0]
  }
  return { ...state, world: { ...world, server: { ...world.server, store } } }
}
