/**
 * Lets the search validate each distinct CustomResourceDefinition (CRD) of a chart only once. Their schemas are large, and rarely
 * change between renders.
 */
import { memoize } from '../../../std/cache.ts'
import { isList, isMap, type JsonValue, jsonAtPath, jsonEquals, withJsonAtPath } from '../../../std/json-value.ts'
import { withObject } from '../../load/files/positions.ts'
import { crdSpecOf } from '../../model/objects/as-written.ts'
import { isCrd } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export interface CrdCache {
  /** Returns the first CRD seen that has the same names and versions as this one. */
  readonly firstEquivalent: (definition: Manifest) => Manifest
  /**
   * Replaces the schemas of a CRD by empty ones if they have been validated before. Other manifests are returned
   * unchanged.
   */
  readonly withoutValidatedSchemas: (manifest: Manifest) => Manifest
}

const VERSIONS = ['spec', 'versions']

const crdVersionsOf = ({ object }: Manifest): JsonValue | undefined => jsonAtPath(object, ...VERSIONS)

const withEmptySchema = (version: JsonValue): JsonValue =>
  isMap(version) ? { ...version, selectableFields: [], schema: { openAPIV3Schema: { type: 'object' } } } : version

/**
 * `ownManifests` is the chart rendered with the user's values. `kubefold check` validates those manifests before the search
 * starts.
 */
export function newCrdCache(ownManifests: readonly Manifest[]): CrdCache {
  const checked = ownManifests.filter(isCrd)
  const seen = [...checked]
  const firstEquivalent = memoize((definition: Manifest): Manifest => {
    const names = crdSpecOf(definition.object).names
    const first = seen.find(
      (earlier) =>
        jsonEquals(crdSpecOf(earlier.object).names, names) &&
        jsonEquals(crdVersionsOf(earlier), crdVersionsOf(definition)),
    )
    if (!first) seen.push(definition)
    return first ?? definition
  })
  const strippedDefinition = memoize((definition: Manifest): Manifest => {
    const versions = crdVersionsOf(definition)
    const needsValidation = firstEquivalent(definition) === definition && !checked.includes(definition)
    if (!isList(versions) || needsValidation) return definition
    const object = withJsonAtPath(definition.object, VERSIONS, versions.map(withEmptySchema))
    return withObject(definition, object as Manifest['object'])
  })
  return {
    firstEquivalent,
    withoutValidatedSchemas: (manifest) => (isCrd(manifest) ? strippedDefinition(manifest) : manifest),
  }
}
