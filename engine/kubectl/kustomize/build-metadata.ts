/**
 * The `buildMetadata` annotations and label, and the local-config annotation that excludes a resource from the output.
 *
 * Upstream: sigs.k8s.io/kustomize/api/types/kustomization.go (buildMetadata), api/resource/origin.go
 */
import { APP_MANAGED_BY_LABEL, LOCAL_CONFIG_ANNOTATION } from '../../api/well-known-names.ts'
import { isMap, type JsonObject, jsonAtPath, withJsonAtPath, withoutKey } from '../../std/json-value.ts'
import { formatYaml } from '../../std/yaml.ts'
import type { Resource } from './resource.ts'

/** Adds the requested build metadata to an object. */
export function withBuildMetadata(
  { object, origin, changedBy = [] }: Resource,
  options: readonly string[],
): JsonObject {
  const buildAnnotations = {
    ...(options.includes('originAnnotations') &&
      origin && { 'config.kubernetes.io/origin': formatYaml(origin, { keepOrder: true }) }),
    ...(options.includes('transformerAnnotations') &&
      changedBy.length > 0 && {
        'alpha.config.kubernetes.io/transformations': formatYaml(changedBy, { keepOrder: true }),
      }),
  }
  const own = jsonAtPath(object, 'metadata', 'annotations')
  const texts = Object.entries(isMap(own) ? own : {}).map(([key, value]) => [key, String(value ?? '')])
  const annotations = { ...Object.fromEntries(texts), ...buildAnnotations }
  const withOrigin =
    Object.keys(annotations).length > 0
      ? withJsonAtPath(object, ['metadata', 'annotations'], annotations)
      : { ...object, metadata: withoutKey(object.metadata as JsonObject, 'annotations') }
  return (
    options.includes('managedByLabel')
      ? withJsonAtPath(withOrigin, ['metadata', 'labels', APP_MANAGED_BY_LABEL], 'kustomize-v5.8.1')
      : withOrigin
  ) as JsonObject
}

const LOCAL_CONFIG = ['metadata', 'annotations', LOCAL_CONFIG_ANNOTATION]

/** Resources annotated as local configuration are not printed. */
export const isLocalConfig = ({ object }: Resource): boolean =>
  jsonAtPath(object, ...LOCAL_CONFIG) !== undefined && jsonAtPath(object, ...LOCAL_CONFIG) !== 'false'
