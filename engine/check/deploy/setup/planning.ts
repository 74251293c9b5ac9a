/**
 * A `ClusterSetup` collects what is decided before manifests are applied to a simulated cluster: findings, assumptions, placeholders and
 * substitutes. A placeholder is a made-up object in place of one that the input lacks.
 */
import type { JsonObject } from '../../../std/json-value.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { Substitute } from '../../model/objects/applied-manifest.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export function addAssumption(
  setup: ClusterSetup,
  manifest: Manifest,
  path: FieldPath,
  assumption: Omit<Assumption, 'place'>,
): void {
  setup.assumptions.push({ ...assumption, place: manifest.placeOf(path.map(String)) })
}

/** Records that an error says that the manifest lacks the object with this title, or one of its keys. */
export function addLack({ lacking }: ClusterSetup, manifest: Manifest, title: string): void {
  lacking.set(manifest, [...(lacking.get(manifest) ?? []), title])
}

/** Changes the object that the simulation stores for a manifest. */
export function overrideStoredObject(
  { substitutes }: ClusterSetup,
  manifest: Manifest,
  change: (object: JsonObject) => JsonObject,
  options: Pick<Substitute, 'skipsValidation'> = {},
): void {
  const before = substitutes.get(manifest)
  substitutes.set(manifest, { ...before, ...options, object: change(before?.object ?? manifest.object) })
}

interface MadeUpObject extends Manifest {
  /** The field that asked for it. */
  readonly madeUpFor: { readonly from: Manifest; readonly path: FieldPath }
}

/** Adds an object that is not in the input. Its place is that of the field that asked for it. */
export function addPlaceholder(setup: ClusterSetup, object: JsonObject, from: Manifest, path: FieldPath): void {
  const placeOf = () => from.placeOf(path.map(String))
  const placeholder: MadeUpObject = {
    object,
    madeUpFor: { from, path },
    placeOf,
    get place() {
      return placeOf()
    },
  }
  setup.placeholders.push(placeholder)
}

/** False for a placeholder that is the copy of another application's manifest. */
export const isMadeUp = (placeholder: Manifest): placeholder is MadeUpObject => 'madeUpFor' in placeholder
