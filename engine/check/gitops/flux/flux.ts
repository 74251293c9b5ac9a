/** Flux as a GitOps tool. */
import { memoizeWithDependency } from '../../../std/cache.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import type { GitOpsTool } from '../tool.ts'
import { dependencyFindings, nextToFollow } from './dependencies.ts'
import { followHelmRelease } from './helm-release.ts'
import { followInstance } from './instance.ts'
import { followKustomization } from './kustomization.ts'
import { isFluxInstance, isHelmRelease, isInCluster, isKustomization, valueAt } from './objects.ts'

/** Each step has a scope of its own, in which the choice is made once. */
const nextOfStep = memoizeWithDependency(nextToFollow)

/** An object that names no source, and that no cluster applies, is a patch for another one. */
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
