/**
 * Identifies a manifest and its fields in findings: the object's kind, name, namespace and title, the path of a field, and its location
 * in a file. The manifest may not have been validated yet, so a field of the wrong type counts as missing.
 */

import type { FieldPath } from '../../../api/pod-template.ts'
import type { ServedKind } from '../../../api/schema.ts'
import { kindOfObject, splitGroupVersion } from '../../../api/schema-table.ts'
import { isMap, type JsonValue } from '../../../std/json-value.ts'
import type { FindingLocation } from '../findings/finding.ts'
import { KEY_OF_FIELD, type Manifest } from './manifest.ts'

export type { FieldPath }

const asText = (value: JsonValue | undefined): string | undefined =>
  typeof value === 'string' && value !== '' ? value : undefined

const metadataText = (
  { object: { metadata } }: Manifest,
  field: 'name' | 'generateName' | 'namespace',
): string | undefined => (isMap(metadata) ? asText(metadata[field]) : undefined)

const apiVersionOf = (manifest: Manifest): string => asText(manifest.object.apiVersion) ?? ''

export const nameOf = (manifest: Manifest): string | undefined => metadataText(manifest, 'name')

export const namespaceOf = (manifest: Manifest): string => metadataText(manifest, 'namespace') ?? 'default'

export const kindOf = (manifest: Manifest): string => asText(manifest.object.kind) ?? ''

/** The API group: `apps` for `apps/v1`, and empty for `v1`. */
export const groupOf = (manifest: Manifest): string => splitGroupVersion(apiVersionOf(manifest))[1]

/** Undefined for custom resources and for kinds that Kubernetes does not serve. */
export const builtInKindOf = (manifest: Manifest): ServedKind | undefined =>
  kindOfObject(apiVersionOf(manifest), kindOf(manifest))

export const isBuiltIn = (manifest: Manifest, kind: string): boolean =>
  manifest.object.kind === kind && builtInKindOf(manifest) !== undefined

/** `Deployment default/web`, `Node one`, `Policy without a name` */
export function titleOf(manifest: Manifest): string {
  const kind = kindOf(manifest) || 'object'
  const name = nameOf(manifest) ?? metadataText(manifest, 'generateName')
  if (name === undefined) return `${kind} without a name`
  const served = builtInKindOf(manifest)
  // The scope of a custom resource is unknown, so its title has a namespace only if the manifest specifies one.
  const declared = served ? undefined : metadataText(manifest, 'namespace')
  const namespace = served?.namespaced ? namespaceOf(manifest) : declared
  return namespace === undefined ? `${kind} ${name}` : `${kind} ${namespace}/${name}`
}

/** `Deployment` for the title `Deployment default/web`. A finding about no object has no title, and gives an empty kind. */
export const kindInTitle = (title = ''): string => title.split(' ', 1)[0]!

/** `default` for the title `Deployment default/web`. */
export const namespaceInTitle = (title: string): string | undefined => /^\S+ ([^/]+)\//.exec(title)?.[1]

/** `apps Deployment default/web`. The ID is the same for all manifests of one object, whatever their API version. */
export const objectIdOf = (manifest: Manifest): string => `${groupOf(manifest)} ${titleOf(manifest)}`

/** Whether applying `version` may update the object of `manifest`. A file without a namespace gets it from the command that applies it. */
export const isVersionOf = (version: Manifest, manifest: Manifest): boolean =>
  kindOf(version) === kindOf(manifest) &&
  nameOf(version) === nameOf(manifest) &&
  (metadataText(version, 'namespace') ?? namespaceOf(manifest)) === namespaceOf(manifest)

export { pathText } from '../../../api/pod-template.ts'

/** Whether the field at `path` is the one at `prefix`, or is nested in it. */
export const hasPathPrefix = (path: FieldPath, prefix: FieldPath): boolean =>
  prefix.every((step, index) => step === path[index])

/** The location of a finding about a key that does not belong where it is. */
export const locationOfKey = (manifest: Manifest, path: FieldPath): FindingLocation => ({
  place: manifest.placeOf(path.map(String), KEY_OF_FIELD),
  object: titleOf(manifest),
})

/** The location of a finding about one field of a manifest. */
export const locationIn = (manifest: Manifest, path: FieldPath = []): FindingLocation => ({
  place: manifest.placeOf(path.map(String)),
  object: titleOf(manifest),
})
