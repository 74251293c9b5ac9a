/** Divides changes into steps that each touch as little as possible, and can be made one after the other. */
import type { JsonObject } from '../../../std/json-value.ts'
import { lazyManifest } from '../../load/files/positions.ts'
import type { ObjectChange } from '../../model/applications/remedy.ts'
import { objectIdOf } from '../../model/objects/identity.ts'
import { editsBetween, withEdit } from './field-edits.ts'

/** The target of a step has the object as the earlier steps leave it, and the places of the unedited source. */
export type Step = ObjectChange

export function stepsOf(changes: readonly ObjectChange[]): readonly Step[] {
  const current = new Map<string, JsonObject>()
  return changes.flatMap((change): readonly Step[] => {
    if (change.type === 'add') return [change]
    const manifest = change.target
    const id = objectIdOf(manifest)
    const start = current.get(id) ?? manifest.object
    return editsBetween(start, withEdit(start, change)).map((edit) => {
      const object = current.get(id) ?? manifest.object
      current.set(id, withEdit(object, edit))
      return { ...edit, type: 'set', target: lazyManifest(object, manifest.placeOf) }
    })
  })
}
