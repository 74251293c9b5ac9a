/** Reads the parts of a chart that the rules of this folder share: its values, and the templates that the user maintains. */
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export interface Scalar {
  readonly path: FieldPath
  readonly value: unknown
}

/** The scalars at any depth of Helm values or of an object. */
export function scalarsIn(value: unknown, path: FieldPath = []): readonly Scalar[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => scalarsIn(item, [...path, index]))
  if (typeof value !== 'object' || value === null) return [{ path, value }]
  return Object.entries(value).flatMap(([key, item]) => scalarsIn(item, [...path, key]))
}

/** The text of the object's template. Undefined if that belongs to a dependency, an archive or a download. */
export function ownTemplateOf({ files }: RenderedRelease, manifest: Manifest): string | undefined {
  const { file } = manifest.place
  for (const [path, { source, text }] of files) if (source === file && path.startsWith('templates/')) return text
  return undefined
}
