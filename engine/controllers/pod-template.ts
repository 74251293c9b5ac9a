/**
 * What a Pod inherits from the metadata of its template.
 *
 * Upstream: pkg/controller/controller_utils.go (GetPodFromTemplate)
 */
import type { PodTemplateSpec } from '../api/types.generated.ts'

type Inherited = Pick<NonNullable<PodTemplateSpec['metadata']>, 'labels' | 'annotations' | 'finalizers'>

export function inheritedMetadata({ metadata }: { readonly metadata?: Inherited }): Inherited {
  const { labels, annotations, finalizers } = metadata ?? {}
  return { ...(labels && { labels }), ...(annotations && { annotations }), ...(finalizers && { finalizers }) }
}
