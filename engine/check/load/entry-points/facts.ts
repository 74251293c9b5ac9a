/** What an entry point of Flux or Argo CD shows about the parts of the repository that are in use. */
import { notFollowedRule } from '../../findings/gitops/not-followed.ts'
import { notGeneratedRule } from '../../findings/gitops/not-generated.ts'
import { notRenderedRule } from '../../findings/gitops/not-rendered.ts'
import type { UnfollowedPath } from '../../model/findings/unfollowed-path.ts'
import { kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { isReachedFromClusterRoot } from '../flux/objects.ts'
import type { RenderedApplication } from '../gitops/tool.ts'
import type { EntryPoint } from './entry-points.ts'

export interface EntryPointFacts {
  readonly label: string
  /** The files, kustomizations and charts that hold its objects, each with its main file. */
  readonly sources: readonly { readonly path: string; readonly file: string }[]
  /**
   * How far it reaches: 0 if it only has Helm releases, 1 if it has objects that deploy folders, and 2 if those deploy more such objects.
   * The entry points of the greatest depth are the roots of a repository.
   */
  readonly depth: 0 | 1 | 2
  /** The number of its Kustomizations, HelmReleases and Applications. */
  readonly size: number
  readonly readsRepository: boolean
  /** Some of the folders that it deploys could not be worked out. */
  readonly hasUnknownTargets: boolean
  readonly unfollowedPaths: readonly UnfollowedPath[]
  /** One of its own objects is a Kustomization at which Flux usually starts. */
  readonly hasFluxRoot: boolean
}

const UNKNOWN_TARGET_RULES: readonly string[] = [notFollowedRule.name, notGeneratedRule.name, notRenderedRule.name]

const hasUnknownTarget = ({ findings }: RenderedApplication): boolean =>
  findings.some(({ rule }) => UNKNOWN_TARGET_RULES.includes(rule))

const deploysFolders = (deployer: Manifest): boolean => kindOf(deployer) !== 'HelmRelease'

function depthOf({ rendered, sources, siblings = [] }: EntryPoint): EntryPointFacts['depth'] {
  const ownFiles = new Set(
    [...sources, ...siblings].flatMap(({ manifests }) => manifests.map(({ place }) => place.file)),
  )
  const deployers = rendered.map(({ gitOpsObject }) => gitOpsObject).filter(deploysFolders)
  if (deployers.length === 0) return 0
  return deployers.every(({ place }) => ownFiles.has(place.file)) ? 1 : 2
}

export const factsOf = (entry: EntryPoint): EntryPointFacts => ({
  label: entry.label,
  sources: [...entry.sources, ...(entry.siblings ?? [])].map(({ path, file }) => ({ path, file })),
  depth: depthOf(entry),
  size: entry.rendered.length,
  unfollowedPaths: entry.rendered.flatMap(({ applications }) =>
    applications.flatMap(({ unfollowedPaths = [] }) => unfollowedPaths),
  ),
  hasFluxRoot: entry.sources.some(({ manifests }) => manifests.some(isReachedFromClusterRoot)),
  readsRepository: entry.filesRead.size > 0,
  hasUnknownTargets: entry.rendered.some(
    ({ gitOpsObject, applications }) => deploysFolders(gitOpsObject) && applications.some(hasUnknownTarget),
  ),
})
