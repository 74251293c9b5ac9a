/**
 * Tells the checker how to render Flux's Kustomizations, HelmReleases, ResourceSets and FluxInstances into the objects that they deploy,
 * and in which order.
 *
 * Of a Kustomization, these take effect: `path`, `components`, `buildMetadata`, `patches`, `images`, `targetNamespace`, `namePrefix`,
 * `nameSuffix`, `commonMetadata`, `postBuild`, `dependsOn`, `wait`, `healthChecks` and `serviceAccountName`. So do the controller's flags
 * `--default-service-account` and `--no-cross-namespace-refs`. `kubeConfig` selects another environment.
 *
 * Of a HelmRelease, these take effect: `chart` with `valuesFiles` and `reconcileStrategy`, `chartRef`, `values`, `valuesFrom`,
 * `postRenderers`, `postRenderStrategy`, `releaseName`, `targetNamespace`, `commonMetadata`, `dependsOn` and `kubeConfig`. So do `crds`,
 * `createNamespace`, `serverSideApply`, `disableHooks` and `disableSchemaValidation` in `install`, and the controller's feature gates
 * `UseHelm3Defaults` and `DisableChartDigestTracking`.
 *
 * Of a source, `ignore`, `sparseCheckout` and `include` take effect, and its artifact has no symbolic links. The GitRepository
 * `flux-system` need not be committed. A setting that is not simulated becomes an assumption, and `../gitops/understood-fields.ts` lists
 * every known field.
 *
 * A suspended Kustomization or HelmRelease is checked too, but a failure to build it is only a warning. An edit to a
 * local chart is checked at once, although Flux may wait for a new version. Drift detection and decryption keys are not
 * simulated.
 */
import { memoizeWithDependency } from '../../../std/cache.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { GitOpsTool } from '../gitops/tool.ts'
import { toolVersion } from '../gitops/tool-version.ts'
import { substitutionMode } from './controller-flags.ts'
import { areDependenciesDefined, dependencyFindings, nextToRender } from './dependencies.ts'
import { renderHelmRelease } from './helm-release.ts'
import { renderFluxInstance } from './instance.ts'
import { renderKustomization } from './kustomization.ts'
import { isFluxInstance, isHelmRelease, isKustomization, isReachedFromClusterRoot, isResourceSet } from './objects.ts'
import { obstacleFindings } from './obstacles.ts'
import { renderResourceSet } from './resource-set.ts'

/** The caller creates a new scope each time it picks a GitOps object, so caching by scope computes each choice once. */
const nextOfStep = memoizeWithDependency(nextToRender)

/** An object that names no source, and that is not reached from a cluster root, is taken to be a kustomize patch. */
const isKustomizePatch = (manifest: Manifest): boolean =>
  !jsonAtPath(manifest.object, 'spec', 'sourceRef') &&
  !jsonAtPath(manifest.object, 'spec', 'chartRef') &&
  !jsonAtPath(manifest.object, 'spec', 'chart', 'spec', 'sourceRef') &&
  !isReachedFromClusterRoot(manifest)

export const FLUX: GitOpsTool = {
  reconciles: (manifest) =>
    isFluxInstance(manifest) ||
    isResourceSet(manifest) ||
    ((isKustomization(manifest) || isHelmRelease(manifest)) && !isKustomizePatch(manifest)),
  shouldRenderLater: (fluxObject, scope, pending) => nextOfStep(scope, pending) !== fluxObject,
  render: (fluxObject, scope) => {
    if (isFluxInstance(fluxObject)) return renderFluxInstance(fluxObject, scope)
    if (isResourceSet(fluxObject)) return [renderResourceSet(fluxObject, scope)]
    return [isKustomization(fluxObject) ? renderKustomization(fluxObject, scope) : renderHelmRelease(fluxObject, scope)]
  },
  checkReferences: (fluxObject, scope, allRendered) => [
    ...dependencyFindings(fluxObject, scope),
    ...obstacleFindings(fluxObject, scope, allRendered),
  ],
  // If `--base` skips rendering, it compares this instead: what the result depends on outside the object's own entry point.
  outlineInputs: (fluxObject, scope) => [
    toolVersion(scope, 'flux', fluxObject).minor,
    jsonAtPath(fluxObject.object, 'spec', 'postBuild') && substitutionMode(scope, fluxObject).isStrict,
    areDependenciesDefined(fluxObject, scope),
  ],
}
