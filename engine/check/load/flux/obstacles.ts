/** Collects what keeps a Kustomization that builds from being applied or from becoming ready. */

import type { Finding } from '../../model/findings/finding.ts'
import { locationIn, namespaceOf } from '../../model/objects/identity.ts'
import type { RenderedGitOpsObject, RenderScope } from '../gitops/tool.ts'
import { isAppliedByFlux } from './apply-steps.ts'
import { kustomizeControllerFlag } from './controller-flags.ts'
import { healthCheckFindings, mutualWaitFindings } from './health-checks.ts'
import { impersonationFindings } from './impersonation.ts'
import {
  type FluxAppliedManifest,
  isHelmRelease,
  isKustomization,
  isReachedFromClusterRoot,
  referenceAt,
} from './objects.ts'
import { absentNamespaceFindings, lateCrdFindings, unspecifiedNamespaceFindings } from './prerequisites.ts'
import { releaseObstacleFindings } from './release-obstacles.ts'
import { type AppliedKustomization, blockedFinding, renderedClusterOf } from './rendered-cluster.ts'
import { downgradeIfSuspended } from './targets.ts'

function crossNamespaceFindings({ kustomization, cluster }: AppliedKustomization): readonly Finding[] {
  const { namespace, path } = referenceAt(kustomization, ['spec', 'sourceRef'])
  if (namespace === namespaceOf(kustomization)) return []
  if (kustomizeControllerFlag(cluster.scope, 'no-cross-namespace-refs') !== 'true') return []
  return [
    blockedFinding(kustomization, locationIn(kustomization, path), { type: 'cross-namespace-source', isCertain: true }),
  ]
}

const CHECKS_IN_OWN_CLUSTER = [
  crossNamespaceFindings,
  absentNamespaceFindings,
  lateCrdFindings,
  impersonationFindings,
  healthCheckFindings,
  mutualWaitFindings,
]

/** The obstacles that depend on the rest of the cluster. None is reported if a parent outside the input may patch the Kustomization. */
export function obstacleFindings(
  kustomization: FluxAppliedManifest,
  scope: RenderScope,
  rendered: readonly RenderedGitOpsObject[],
): readonly Finding[] {
  if (isHelmRelease(kustomization)) return releaseObstacleFindings(kustomization, scope, rendered)
  if (!isKustomization(kustomization) || !isReachedFromClusterRoot(kustomization)) return []
  const cluster = renderedClusterOf(rendered, scope)
  const { applications } = rendered.find(({ gitOpsObject }) => gitOpsObject === kustomization)!
  const manifests = applications.flatMap((application) => application.manifests).filter(isAppliedByFlux)
  const findings = [...unspecifiedNamespaceFindings(kustomization, manifests, cluster)]
  // The content of a remote cluster is not known, and a made-up value may be any of the names that these checks compare.
  if (cluster.manifestsByDeployer.has(kustomization) && !kustomization.hasMadeUpValues)
    findings.push(...CHECKS_IN_OWN_CLUSTER.flatMap((check) => check({ kustomization, manifests, cluster })))
  return findings.map((finding) => downgradeIfSuspended(kustomization, finding))
}
