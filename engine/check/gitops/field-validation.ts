/** Whether the tool that deploys an application lets the API server drop unknown fields, instead of failing. */
import { isList, jsonAtPath } from '../../std/json-value.ts'
import { groupOf, kindOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'

/** Server-side apply fails on an unknown field. A Flux Kustomization always uses it, and Argo CD and Helm on request. */
export function ignoresUnknownFields(deployer: Manifest | undefined): boolean {
  if (!deployer) return false
  const spec = jsonAtPath(
    deployer.object,
    'spec',
    ...(kindOf(deployer) === 'ApplicationSet' ? ['template', 'spec'] : []),
  )
  if (kindOf(deployer) === 'HelmRelease') return jsonAtPath(spec, 'install', 'serverSideApply') !== true
  const options = jsonAtPath(spec, 'syncPolicy', 'syncOptions')
  return groupOf(deployer) === 'argoproj.io' && !(isList(options) && options.includes('ServerSideApply=true'))
}
