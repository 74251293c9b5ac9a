/**
 * The custom APIs that a cluster serves, as Helm's `.Capabilities` lists them.
 *
 * For a chart that neither Flux nor Argo CD deploys, the APIs of custom resources come from `cluster.existing`, from
 * `--api-versions` and from the real cluster.
 */
import { jsonAtPath, jsonListAt } from '../../../std/json-value.ts'
import { isBuiltIn, kindOf } from '../../model/objects/identity.ts'
import { isCustomResource } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

/** A CRD declares APIs, and a custom resource shows that the cluster has its API. */
export function apiVersionsOf(manifest: Manifest): readonly string[] {
  const { apiVersion, spec } = manifest.object
  if (!isBuiltIn(manifest, 'CustomResourceDefinition'))
    return isCustomResource(manifest) ? [String(apiVersion), `${apiVersion}/${kindOf(manifest)}`] : []
  const group = jsonAtPath(spec, 'group')
  const kind = jsonAtPath(spec, 'names', 'kind')
  return jsonListAt(spec, 'versions')
    .filter((version) => jsonAtPath(version, 'served') !== false)
    .map((version) => `${group}/${jsonAtPath(version, 'name')}`)
    .flatMap((groupVersion) => [groupVersion, `${groupVersion}/${kind}`])
}
