/**
 * Builds a Flux Kustomization into the objects that it applies: finds its folder, runs kustomize and substitutes variables.
 * If it is not reached from a cluster root (see `isReachedFromClusterRoot`), a parent outside the input may still patch it.
 *
 * Upstream: github.com/fluxcd/kustomize-controller
 * Left out: the labels that name the Kustomization.
 */
import { pathNotFoundRule } from '../../findings/gitops/path-not-found.ts'
import { createFinding } from '../../findings/rule.ts'
import { isFolder } from '../../model/files/file-tree.ts'
import { locationIn } from '../../model/objects/identity.ts'
import { lazyManifest } from '../files/positions.ts'
import { pathInSource } from '../gitops/repository.ts'
import type { GitOpsObject, RenderedApplication, RenderScope } from '../gitops/tool.ts'
import { prepare } from '../prepare/prepare.ts'
import { fluxDelivery } from './apply-steps.ts'
import type { Artifact } from './artifact.ts'
import { buildPath } from './build.ts'
import type { FluxDiagnostics } from './data-objects.ts'
import { withUndecryptedSecrets } from './decryption.ts'
import { type FluxAppliedManifest, isReachedFromClusterRoot, optionalTextAt, referenceAt } from './objects.ts'
import { type SubstitutedManifest, substituted } from './post-build.ts'
import { postBuildVariablesOf } from './post-build-variables.ts'
import { missingPathInArtifact, notFollowed, sourceFolder } from './sources.ts'
import { suppliedFileDoubts } from './supplied-files.ts'
import { renderedApplicationOf, withCommonMetadata } from './targets.ts'
import { unfollowedPathsOf } from './unfollowed.ts'
import { unmodelledKustomizationAssumptions } from './unmodelled-fields.ts'
import { variableDoubtsByFile } from './variable-doubts.ts'

const SPEC_PATH: readonly string[] = ['spec', 'path']

/** The source, and the folder of `spec.path` in it. Returns undefined after adding a finding to `diagnostics`. */
function findFolder(
  kustomization: GitOpsObject,
  scope: RenderScope,
  diagnostics: FluxDiagnostics,
): readonly [source: Artifact, folder: string] | undefined {
  const path = optionalTextAt(kustomization, ...SPEC_PATH) ?? '.'
  if (path.includes('${')) {
    diagnostics.findings.push(notFollowed(kustomization, SPEC_PATH, { type: 'variable-in-path', path }))
    return undefined
  }
  const source = sourceFolder(scope, referenceAt(kustomization, ['spec', 'sourceRef']), path, diagnostics)
  if (!source) return undefined
  const folder = pathInSource(source.root, path)
  if (isFolder(source.files, folder)) return [source, folder]

  const findings = source.files.stat(folder)
    ? [createFinding(pathNotFoundRule, locationIn(kustomization, SPEC_PATH), { type: 'path-is-file', path })]
    : missingPathInArtifact(source, kustomization, SPEC_PATH, path)
  diagnostics.findings.push(...findings)
  return undefined
}

export function renderKustomization(kustomization: GitOpsObject, scope: RenderScope): RenderedApplication {
  const { config } = scope.context
  const diagnostics: FluxDiagnostics = { findings: [], assumptions: [], doubts: [] }
  const [source, folder] = findFolder(kustomization, scope, diagnostics) ?? []
  const unfollowedPaths = unfollowedPathsOf(kustomization, folder, diagnostics)
  if (!source || folder === undefined)
    return renderedApplicationOf(kustomization, diagnostics, { type: 'kustomize', unfollowedPaths })
  const variables = postBuildVariablesOf(kustomization, scope, diagnostics)
  // `${NAME}` is still filled in if a parent Kustomization outside the input may add `postBuild`, or if kubefold.yaml defines
  // variables.
  const hasPlaceholders =
    !variables && (!isReachedFromClusterRoot(kustomization) || Object.keys(config.variables).length > 0)
  const output = withUndecryptedSecrets(kustomization, buildPath(scope.context, kustomization, source, folder))
  if (output.manifests.length === 0)
    diagnostics.doubts.push(...suppliedFileDoubts(scope.context.files, kustomization, folder))
  const built = prepare(output, {
    // The hook annotations of Helm and Argo CD mean nothing to Flux.
    keepsAllHooks: true,
    namespace: undefined,
    variables: hasPlaceholders ? config.variables : undefined,
  })
  const results: readonly SubstitutedManifest[] = variables
    ? substituted(kustomization, built.manifests, variables, diagnostics)
    : built.manifests.map((manifest) => ({ manifest, hasMadeUpValues: false }))
  const manifests = results.map(({ manifest, ...made }): FluxAppliedManifest => {
    const { object, placeOf } = withCommonMetadata(kustomization, manifest)
    return Object.assign(lazyManifest(object, placeOf), {
      ...made,
      isReachedFromClusterRoot: isReachedFromClusterRoot(kustomization),
    })
  })
  diagnostics.assumptions.push(...unmodelledKustomizationAssumptions(kustomization))
  return renderedApplicationOf(kustomization, diagnostics, {
    ...built,
    type: 'kustomize',
    path: folder,
    manifests,
    unfollowedPaths,
    fileDoubts: variableDoubtsByFile(manifests),
    delivery: fluxDelivery(kustomization, manifests),
  })
}
