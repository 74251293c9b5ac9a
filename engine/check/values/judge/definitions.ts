/** The CRDs of a chart. Values rarely change their schemas, which are large, so each schema is validated only once. */
import { memoize } from '../../../std/cache.ts'
import { isList, isMap, type JsonValue, jsonAtPath, jsonEquals, withJsonAtPath } from '../../../std/json-value.ts'
import { isDefinition } from '../../custom-resources/definitions.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import { withObject } from '../../sources/positions.ts'

export interface KnownDefinitions {
  /** The first CRD that had the same versions. */
  readonly firstOf: (definition: Manifest) => Manifest
  /** What the API server has to see of a manifest. */
  readonly abridged: (manifest: Manifest) => Manifest
}

const VERSIONS = ['spec', 'versions']

const versionsOf = ({ object }: Manifest): JsonValue | undefined => jsonAtPath(object, ...VERSIONS)

const withoutSchema = (version: JsonValue): JsonValue =>
  isMap(version) ? { ...version, selectableFields: [], schema: { openAPIV3Schema: { type: 'object' } } } : version

/** @param own The manifests for the user's values, which the ordinary check validates. */
export function knownDefinitions(own: readonly Manifest[]): KnownDefinitions {
  const checked = own.filter(isDefinition)
  const seen = [...checked]
  const firstOf = memoize((definition: Manifest): Manifest => {
    const names = jsonAtPath(definition.object, 'spec', 'names')
    const first = seen.find(
      (one) =>
        jsonEquals(jsonAtPath(one.object, 'spec', 'names'), names) &&
        jsonEquals(versionsOf(one), versionsOf(definition)),
    )
    if (!first) seen.push(definition)
    return first ?? definition
  })
  const abridgedDefinition = memoize((definition: Manifest): Manifest => {
    const [first, versions] = [firstOf(definition), versionsOf(definition)]
    if (!isList(versions) || (first === definition && !checked.includes(first))) return definition
    const object = withJsonAtPath(definition.object, VERSIONS, versions.map(withoutSchema))
    return withObject(definition, object as Manifest['object'])
  })
  return { firstOf, abridged: (manifest) => (isDefinition(manifest) ? abridgedDefinition(manifest) : manifest) }
}
