/**
 * Tells the checker how to render Flux's deployers (Kustomizations, HelmReleases and FluxInstances) into the objects that they deploy,
 * and in which order.
 */
import { memoizeWithDependency } from '../../../std/cache.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import type { GitOpsTool } from '../tool.ts'
import { dependencyFindings, nextToFollow } from './dependencies.ts'
import { followHelmRelease } from './helm-release.ts'
import { followInstance } from './instance.ts'
import { followKustomization } from './kustomization.ts'
import { isFluxInstance, isHelmRelease, isInCluster, isKustomization, valueAt } from './objects.ts'

/** The caller creates a new scope each time it picks a deployer, so caching by scope computes each choice once. */
const nextOfStep = memoizeWithDependency(nextToFollow)

/** An object that names no source, and that is not reached from a cluster's root, is taken to be a kustomize patch. */
const isFragment = (manifest: Manifest): boolean =>
  !valueAt(manifest, 'spec', 'sourceRef') &&
  !valueAt(manifest, 'spec', 'chartRef') &&
  !valueAt(manifest, 'spec', 'chart', 'spec', 'sourceRef') &&
  !isInCluster(manifest)

export const FLUX: GitOpsTool = {
  isDeployer: (manifest) =>
    isFluxInstance(manifest) || ((isKustomization(manifest) || isHelmRelease(manifest)) && !isFragment(manifest)),
  isWaiting: (deployer, scope, pending) => nextOfStep(scope, pending) !== deployer,
  follow: (deployer, scope) => {
    if (isFluxInstance(deployer)) return followInstance(deployer)
    return [isKustomization(deployer) ? followKustomization(deployer, scope) : followHelmRelease(deployer, scope)]
  },
  review: dependencyFindings,
}
