/** What Flux deploys to its own cluster, once everything is rendered: who deploys each object, and how complete that picture is. */
import { memoizeWithDependency } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { jsonTextAt } from '../../../std/json-value.ts'
import { type ReconciliationObstacle, reconciliationBlockedRule } from '../../findings/gitops/reconciliation-blocked.ts'
import { createFinding } from '../../findings/rule.ts'
import { isFolder } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import type { Finding, FindingLocation } from '../../model/findings/finding.ts'
import { builtInKindOf, groupOf, kindOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { GitOpsObject, RenderedGitOpsObject, RenderScope } from '../gitops/tool.ts'
import { isAppliedByFlux } from './apply-steps.ts'
import { type FluxAppliedManifest, isKustomization } from './objects.ts'

export interface RenderedCluster {
  readonly scope: RenderScope
  readonly manifestsByDeployer: ReadonlyMap<GitOpsObject, readonly Manifest[]>
  /** The Flux object that deploys each manifest. The manifests from which Flux starts and those of `cluster.existing` have none. */
  readonly deployers: ReadonlyMap<Manifest, GitOpsObject>
  readonly crdsOf: (customResource: Manifest) => readonly Manifest[]
  /** Every Kustomization and every release was rendered. */
  readonly isComplete: boolean
  /** It has custom resources other than Flux's, for which operators may create further objects. */
  readonly hasOperators: boolean
  /** The repository has a folder from which objects are usually installed before Flux starts. */
  readonly hasBootstrapStep: boolean
  /** A chart was rendered without some of its real values. */
  readonly hasUnknownValues: boolean
}

/** A Kustomization with the objects that it applies. */
export interface AppliedKustomization {
  readonly kustomization: GitOpsObject
  readonly manifests: readonly Manifest[]
  readonly cluster: RenderedCluster
}

/** As in onedr0p/cluster-template, where helmfile installs Namespaces and CRDs from `bootstrap/`. */
const BOOTSTRAP_FOLDERS = ['bootstrap', 'kubernetes/bootstrap', 'terraform']

export const isOfFluxApi = (manifest: Manifest): boolean => /(^|\.)fluxcd\./.test(groupOf(manifest))

function indexCluster(rendered: readonly RenderedGitOpsObject[], scope: RenderScope): RenderedCluster {
  const manifestsByDeployer = new Map<GitOpsObject, readonly Manifest[]>()
  const deployers = new Map<Manifest, GitOpsObject>()
  for (const { gitOpsObject, cluster, applications } of rendered) {
    // A `cluster` or a `destination` is set only for what goes to another cluster than Flux's own.
    if (cluster !== undefined) continue
    const local = applications.filter(({ destination }) => destination === undefined)
    if (local.length === 0) continue
    const manifests = local.flatMap((application) => application.manifests)
    manifestsByDeployer.set(gitOpsObject, isKustomization(gitOpsObject) ? manifests.filter(isAppliedByFlux) : manifests)
    for (const manifest of manifests) deployers.set(manifest, gitOpsObject)
  }
  const crds = groupBy(
    scope.deployed.ofKind('CustomResourceDefinition'),
    ({ object: { spec } }) => `${jsonTextAt(spec, 'group')}/${jsonTextAt(spec, 'names', 'kind')}`,
  )
  return {
    scope,
    manifestsByDeployer,
    deployers,
    crdsOf: (resource) => crds.get(`${groupOf(resource)}/${kindOf(resource)}`) ?? [],
    isComplete: scope.deployed.incompletelyRendered().length === 0,
    hasOperators: [...deployers.keys()].some((manifest) => !builtInKindOf(manifest) && !isOfFluxApi(manifest)),
    hasUnknownValues: rendered.some(({ applications }) =>
      applications.some(({ hasUnknownValues }) => hasUnknownValues),
    ),
    hasBootstrapStep: BOOTSTRAP_FOLDERS.some((folder) => isFolder(scope.context.files, join(scope.root, folder))),
  }
}

export const renderedClusterOf: typeof indexCluster = memoizeWithDependency(indexCluster)

/** An object with a made-up value may really have another name. */
export const hasMadeUpObjects = ({ scope }: RenderedCluster, kind: string): boolean =>
  scope.deployed.ofKind(kind).some((manifest: FluxAppliedManifest) => manifest.hasMadeUpValues)

/** Nothing suggests that the cluster has other objects of the kind than the rendered ones. */
export const knowsAllOfKind = (cluster: RenderedCluster, kind: string): boolean =>
  cluster.isComplete &&
  !cluster.hasOperators &&
  !cluster.hasBootstrapStep &&
  !cluster.hasUnknownValues &&
  !hasMadeUpObjects(cluster, kind)

/** False also if the scope of the kind is not known. Flux's own kinds are all namespaced. */
export function isKnownAsNamespaced({ crdsOf }: RenderedCluster, manifest: Manifest): boolean {
  const isNamespacedByCrd = jsonTextAt(crdsOf(manifest).at(-1)?.object, 'spec', 'scope') === 'Namespaced'
  return builtInKindOf(manifest)?.namespaced ?? (isOfFluxApi(manifest) || isNamespacedByCrd)
}

export const blockedFinding = (
  kustomization: GitOpsObject,
  location: FindingLocation,
  obstacle: ReconciliationObstacle & { readonly isCertain: boolean },
): Finding => createFinding(reconciliationBlockedRule, location, { ...obstacle, kustomization: titleOf(kustomization) })
