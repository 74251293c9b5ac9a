/** A remedy is a change to a workload that may make a failed scenario or Check pass. A patch is that change in the user's files. */
import type { AddObject, SetField } from '../../../diagnosis/model/edit.ts'
import type { JsonObject, JsonValue } from '../../../std/json-value.ts'
import type { FieldPath } from '../objects/identity.ts'
import type { Manifest } from '../objects/manifest.ts'
import type { Secrets } from '../objects/secrets.ts'
import type { Application } from './application.ts'

/** Sets one field of an object as it is deployed. The index of an item of a list is a string here, as in `Manifest.placeOf`. */
export interface FieldChange extends SetField<Manifest> {
  readonly path: readonly string[]
}

/** Adds an object, such as a PodDisruptionBudget. Its name, namespace and labels are those that it must have once deployed. */
export type ObjectAddition = AddObject<Manifest> & { readonly object: JsonObject }

/** An `Edit` of the diagnosis whose target is a manifest. No remedy deletes an object. */
export type ObjectChange = FieldChange | ObjectAddition

export const setField = (target: Manifest, path: FieldPath, value: JsonValue | undefined): FieldChange => ({
  type: 'set',
  target,
  path: path.map(String),
  value,
})

export const addObject = (object: JsonObject, beside: Manifest): ObjectAddition => ({
  type: 'add',
  object: object as ObjectAddition['object'],
  beside,
})

/** The manifest that a change edits, or beside which it adds an object. */
export const changedManifestOf = (change: ObjectChange): Manifest =>
  change.type === 'set' ? change.target : change.beside

/** What a patch changes: an `Application`, or just the manifests of a Check. */
export interface PatchSource extends Partial<Pick<Application, 'type' | 'path' | 'release' | 'deployedBy'>> {
  readonly manifests: readonly Manifest[]
  /** Only files in these paths are edited. Without them, an overlay's base is not edited, and a plain folder gets no new file. */
  readonly checkedPaths?: readonly string[] | undefined
  /** What a rendered diff masks. By default, the secrets of `manifests`. */
  readonly secrets?: Secrets | undefined
}

/** The texts are those of the whole file, without a byte order mark, and are not masked. Show them with `diffOf`. */
export interface FileChange {
  readonly path: string
  /** Undefined for a new file. */
  readonly before: string | undefined
  readonly after: string
}

export interface PatchValues {
  readonly chart: string
  readonly values: JsonObject
  /** The kinds and names of further objects that the chart renders with these values. The remedies were simulated without them. */
  readonly untested?: readonly string[]
}

export type Patch =
  /** Loading the changed files gives exactly the changed objects. */
  | { readonly type: 'files'; readonly files: readonly FileChange[] }
  /** Rendering the chart with these further values gives the changed objects. */
  | ({ readonly type: 'values' } & PatchValues)
  /** The source cannot be edited, so these are the objects as YAML, before and after. */
  | {
      readonly type: 'rendered'
      readonly objects: readonly FileChange[]
      /** For a chart, the masked lines that reports show in place of a diff of `objects`. */
      readonly templateEdits?: readonly string[]
      /** Why the source cannot be edited, as a clause that completes "because …". */
      readonly reason: string
      /** The values that make some of the changes. `objects` then has only the others. */
      readonly partialValues?: PatchValues
    }
