/** Immutable metadata updates with structural sharing. */
import type { KubeObject, ObjectMeta } from '../api/object.ts'

type MetadataChange = { readonly [K in keyof ObjectMeta]?: ObjectMeta[K] | undefined }

/** A field set to undefined is removed. */
export function withMetadata<T extends KubeObject>(object: T, change: MetadataChange): T {
  const metadata: Record<string, unknown> = { ...object.metadata }
  for (const key of Object.keys(change) as (keyof ObjectMeta)[]) {
    if (change[key] === undefined) delete metadata[key]
    else metadata[key] = change[key]
  }
  return { ...object, metadata: metadata }
}
