/** Flux as a GitOps tool. */
import type { Deployer, GitOpsTool, Scope } from '../tool.ts'
import { dependencyFindings, nextToFollow } from './dependencies.ts'
import { followHelmRelease } from './helm-release.ts'
import { followInstance } from './instance.ts'
import { followKustomization } from './kustomization.ts'
import { isFluxInstance, isHelmRelease, isKustomization } from './objects.ts'

/** Each step has a scope of its own, in which the choice is made once. */
const chosen = new WeakMap<Scope, Deployer | undefined>()

export const FLUX: GitOpsTool = {
  isDeployer: (manifest) => isKustomization(manifest) || isHelmRelease(manifest) || isFluxInstance(manifest),
  isWaiting: (deployer, scope, pending) => {
    if (!chosen.has(scope)) chosen.set(scope, nextToFollow(scope, pending))
    return chosen.get(scope) !== deployer
  },
  follow: (deployer, scope) => {
    if (isFluxInstance(deployer)) return followInstance(deployer)
    return [isKustomization(deployer) ? followKustomization(deployer, scope) : followHelmRelease(deployer, scope)]
  },
  review: dependencyFindings,
}
