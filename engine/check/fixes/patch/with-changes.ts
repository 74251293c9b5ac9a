/** Applies changes to manifests in memory, for a trial. */

import type { ObjectChange } from '../../model/applications/remedy.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { withEdit } from './field-edits.ts'

/** A new object follows the manifest that it belongs to, and gets its file and line. */
export const withChanges = (manifests: readonly Manifest[], changes: readonly ObjectChange[]): readonly Manifest[] =>
  manifests.flatMap((manifest) => {
    const edits = changes.filter((one) => one.type === 'set').filter((one) => one.target === manifest)
    const additions = changes.filter((one) => one.type === 'add').filter(({ beside }) => beside === manifest)
    return [
      edits.length > 0 ? { ...manifest, object: edits.reduce(withEdit, manifest.object) } : manifest,
      ...additions.map(({ object }) => ({ object, place: manifest.place, placeOf: () => manifest.place })),
    ]
  })
