/**
 * Lets `kubefold check` report the objects of a Helm release that stay in the release namespace although the user sets
 * `namespaceOverride`.
 */
import { HELM_HOOK_ANNOTATION } from '../../../api/well-known-names.ts'
import { valueAt } from '../../../helm/chart/coalesce.ts'
import { isMap } from '../../../std/json-value.ts'
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { builtInKindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenAnnotation } from '../../model/objects/metadata.ts'
import { withObject } from '../files/positions.ts'
import { unmovedObjectFindings } from './namespaces.ts'

const NAMESPACE_OVERRIDE_KEYS = ['namespaceOverride', 'forceNamespace', 'global.namespaceOverride']

/** Helm installs an object without a namespace in that of the release. */
function withReleaseNamespace(manifest: Manifest, namespace: string): Manifest {
  const { metadata } = manifest.object
  if (!isMap(metadata) || metadata.namespace || !builtInKindOf(manifest)?.namespaced) return manifest
  return withObject(manifest, { ...manifest.object, metadata: { ...metadata, namespace } })
}

const isTest = ({ object }: Manifest): boolean =>
  String(writtenAnnotation(object, HELM_HOOK_ANNOTATION)).startsWith('test')

export function namespaceOverrideFindings({ values, namespace, first }: RenderedRelease): readonly Finding[] {
  return NAMESPACE_OVERRIDE_KEYS.flatMap((key) => {
    const to = valueAt(values, key)
    if (typeof to !== 'string' || to === '') return []
    const manifests = first.manifests
      .filter((manifest) => !isTest(manifest))
      .map((manifest) => withReleaseNamespace(manifest, namespace))
    return unmovedObjectFindings(manifests, { key, from: namespace, to })
  })
}
