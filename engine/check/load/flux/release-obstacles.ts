/** Finds what the rest of the cluster denies a HelmRelease: its Namespace, or the permissions of its ServiceAccount. */

import { jsonAtPath } from '../../../std/json-value.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { RenderedGitOpsObject, RenderScope } from '../gitops/tool.ts'
import { impersonationFindings } from './impersonation.ts'
import { type FluxAppliedManifest, isReachedFromClusterRoot, optionalTextAt } from './objects.ts'
import { absentNamespaceFindings } from './prerequisites.ts'
import { renderedClusterOf } from './rendered-cluster.ts'
import { downgradeIfSuspended } from './targets.ts'

export function releaseObstacleFindings(
  helmRelease: FluxAppliedManifest,
  scope: RenderScope,
  rendered: readonly RenderedGitOpsObject[],
): readonly Finding[] {
  if (!isReachedFromClusterRoot(helmRelease) || helmRelease.hasMadeUpValues) return []
  const cluster = renderedClusterOf(rendered, scope)
  const manifests = cluster.manifestsByDeployer.get(helmRelease) ?? []
  const applied = { kustomization: helmRelease, manifests, cluster }
  const createsNamespace = jsonAtPath(helmRelease.object, 'spec', 'install', 'createNamespace') === true
  const impersonates = optionalTextAt(helmRelease, 'spec', 'serviceAccountName') !== undefined
  return [
    ...(createsNamespace ? [] : absentNamespaceFindings(applied)),
    ...(impersonates ? impersonationFindings(applied) : []),
  ].map((finding) => downgradeIfSuspended(helmRelease, finding))
}
