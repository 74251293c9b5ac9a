/** Whether the tool that deploys an application lets the API server drop unknown fields, instead of failing. */

import { jsonAtPath, jsonListAt } from '../../../std/json-value.ts'
import { syncOptionsOn } from '../../model/objects/argocd-apply.ts'
import { builtInKindOf, groupOf, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { UnknownFieldPolicy } from '../../model/objects/unknown-fields.ts'

const NOT_DECODED_BY_FLUX = ['Role', 'ClusterRole', 'CustomResourceDefinition', 'APIService']

/** kustomize-controller passes the other built-in kinds through their Go types before it applies them, which drops unknown fields. */
export const isDecodedByFlux = (manifest: Manifest): boolean =>
  builtInKindOf(manifest) !== undefined && !NOT_DECODED_BY_FLUX.includes(kindOf(manifest))

/**
 * Server-side apply fails on an unknown field. A Flux Kustomization always uses it, a HelmRelease by default, and Argo
 * CD on request.
 *
 * That default dates from Flux 2.8. For a release that an older Flux installed, `install.serverSideApply: false` makes
 * an unknown field a warning.
 */
export function ignoresUnknownFields(gitOpsObject: Manifest | undefined): UnknownFieldPolicy {
  if (!gitOpsObject) return false
  if (kindOf(gitOpsObject) === 'Kustomization') return isDecodedByFlux
  const { spec } = gitOpsObject.object
  if (kindOf(gitOpsObject) === 'HelmRelease') return jsonAtPath(spec, 'install', 'serverSideApply') === false
  if (groupOf(gitOpsObject) !== 'argoproj.io') return false
  const applicationSpec = kindOf(gitOpsObject) === 'ApplicationSet' ? jsonAtPath(spec, 'template', 'spec') : spec
  const options = jsonListAt(applicationSpec, 'syncPolicy', 'syncOptions')
  // The option also selects a diff that fails on an unknown field, even for an object that opts out or is replaced.
  return (manifest) => ![...options, ...syncOptionsOn(manifest)].includes('ServerSideApply=true')
}
