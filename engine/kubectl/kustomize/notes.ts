/**
 * The `buildMetadata` annotations and label, and the local-config annotation that excludes a resource from the output.
 *
 * Upstream: sigs.k8s.io/kustomize/api/types/kustomization.go (buildMetadata), api/resource/origin.go
 */
import { isMap, type TreeMap, treeAt, withoutKey, withTreeAt } from '../../std/tree.ts'
import { formatYaml } from '../../std/yaml.ts'
import type { Resource } from './resource.ts'

/** Adds the requested build metadata to an object. */
export function noted({ object, origin, changedBy = [] }: Resource, told: readonly string[]): TreeMap {
  const notes = {
    ...(told.includes('originAnnotations') &&
      origin && { 'config.kubernetes.io/origin': formatYaml(origin, { keepOrder: true }) }),
    ...(told.includes('transformerAnnotations') &&
      changedBy.length > 0 && {
        'alpha.config.kubernetes.io/transformations': formatYaml(changedBy, { keepOrder: true }),
      }),
  }
  const own = treeAt(object, 'metadata', 'annotations')
  const texts = Object.entries(isMap(own) ? own : {}).map(([key, value]) => [key, String(value ?? '')])
  const annotations = { ...Object.fromEntries(texts), ...notes }
  const noted =
    Object.keys(annotations).length > 0
      ? withTreeAt(object, ['metadata', 'annotations'], annotations)
      : { ...object, metadata: withoutKey(object.metadata as TreeMap, 'annotations') }
  return (
    told.includes('managedByLabel')
      ? withTreeAt(noted, ['metadata', 'labels', 'app.kubernetes.io/managed-by'], 'kustomize-v5.8.1')
      : noted
  ) as TreeMap
}

const LOCAL = ['metadata', 'annotations', 'config.kubernetes.io/local-config']

/** Resources annotated as local configuration are not printed. */
export const isForOthers = ({ object }: Resource): boolean =>
  treeAt(object, ...LOCAL) !== undefined && treeAt(object, ...LOCAL) !== 'false'
