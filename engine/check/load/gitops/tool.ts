/**
 * The interface between the checker and a GitOps tool, Flux or Argo CD. The tool renders each of its objects into manifests, which may
 * include further GitOps objects.
 *
 * An entry point is a set of GitOps objects from which rendering starts, such as those in `clusters/prod`. An outline is a cheaper load
 * for `--base`, in which charts and kustomizations are deferred: they are read, and rendered only if the change may affect them.
 *
 * Each thing that the tool deploys becomes an application, and applications are grouped into environments. A step that is not understood is
 * a doubt, which the children inherit. `tests/gitops/` replays recordings of the real controllers against both tools.
 */

import type { Application, Skipped } from '../../model/applications/application.ts'
import type { Guess } from '../../model/applications/guess.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { UnfollowedPath } from '../../model/findings/unfollowed-path.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { GitOpsToolName, MinorVersion } from '../../model/versions/gitops-version.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'

/** An object that makes a tool deploy something: a Flux Kustomization or HelmRelease, an Argo CD Application or ApplicationSet. */
export type GitOpsObject = Manifest

/**
 * Questions about a set of objects. The store of queries reuses a render while each question that it asked has the same answer, so ask the
 * narrowest one. A render that lists all Deployments to find the version of Flux would be repeated after every new image tag.
 */
export interface KnownObjects {
  readonly ofKind: (kind: string) => readonly Manifest[]
  readonly named: (kind: string, name: string) => readonly Manifest[]
  readonly configMapsWithKey: (key: string) => readonly Manifest[]
  readonly versionsOf: (tool: GitOpsToolName) => readonly MinorVersion[]
  readonly fluxFeatureGate: (controller: string, gate: string) => boolean | undefined
  /** The Secrets that register a cluster or a repository with Argo CD. */
  readonly argoSecrets: () => readonly Manifest[]
  /** The Applications and HelmReleases that may install Argo CD. */
  readonly argoInstallers: () => readonly Manifest[]
  /** Whether an Application has `CreateNamespace=true` for the namespace. */
  readonly argoCreatesNamespace: (name: string) => boolean
  /** Whether a GitRepository, an Application or an ApplicationSet names the repository, which is given as its `repositoryKey`. */
  readonly namesRepository: (key: string) => boolean
}

export interface DeployedObjects extends KnownObjects {
  /** The custom APIs of the cluster, for Helm's `.Capabilities`: `cert-manager.io/v1`, `cert-manager.io/v1/Issuer`. */
  readonly apiVersions: () => readonly string[]
  /** The GitOps objects whose rendering failed or was incomplete, so that the other answers may lack some of their objects. */
  readonly incompletelyRendered: () => readonly GitOpsObject[]
}

/** What is known while the GitOps objects of one entry point are rendered. */
export interface RenderScope {
  /** Every file that is read through `context.files` counts as deployed, and is not checked again on its own. */
  readonly context: DiscoveryContext
  /** The root of the checked repository, to which the paths of local sources are relative. */
  readonly root: string
  /** What the entry point has deployed so far, including the objects of `cluster.existing`. */
  readonly deployed: DeployedObjects
  /** The objects anywhere in the input, as they are written. They may belong to other clusters. */
  readonly declared: KnownObjects
  /** Records a guess for the applications of the GitOps object that is being rendered. */
  readonly addGuess: (guess: Guess) => void
}

/**
 * What one GitOps object renders: manifests and findings, in the checker's own `Application` type (not Argo CD's). The manifests need no
 * further processing.
 */
export interface RenderedApplication extends Omit<Application, 'environment' | 'deployedBy'> {
  /** The cluster that it goes to, if the GitOps object names one. By default, that of the GitOps object. */
  readonly destination?: string | undefined
  readonly skipped: readonly Skipped[]
  /** Custom APIs that a chart asked for and did not find. If the cluster gets one later, the GitOps object is rendered again. */
  readonly missedApiVersions?: readonly string[] | undefined
  /** Some values of its chart are encrypted, outside the input or made up, so the real objects may differ. */
  readonly hasUnknownValues?: boolean
  readonly unfollowedPaths?: readonly UnfollowedPath[] | undefined
}

export interface RenderedGitOpsObject {
  readonly gitOpsObject: GitOpsObject
  /** The destination of the GitOps object itself. */
  readonly cluster: string | undefined
  readonly applications: readonly RenderedApplication[]
  /** Set in an outline. See `GitOpsTool`. */
  readonly outlineInputs?: unknown
}

export interface GitOpsTool {
  /** Whether the manifest is a GitOps object of this tool. */
  readonly reconciles: (manifest: Manifest) => boolean
  /**
   * True if the GitOps object should be rendered later, because one in `pending` may deploy what it needs. If all are waiting, the first is
   * rendered to break the deadlock.
   */
  readonly shouldRenderLater: (
    gitOpsObject: GitOpsObject,
    scope: RenderScope,
    pending: readonly GitOpsObject[],
  ) => boolean
  /** Renders a GitOps object. The caller then renders any GitOps objects among the resulting manifests. */
  readonly render: (gitOpsObject: GitOpsObject, scope: RenderScope) => readonly RenderedApplication[]
  /**
   * Checks a GitOps object's references after all GitOps objects have been rendered. The findings are added to its first rendered
   * application.
   */
  readonly checkReferences?: (
    gitOpsObject: GitOpsObject,
    scope: RenderScope,
    allRendered: readonly RenderedGitOpsObject[],
  ) => readonly Finding[]
  /** Checks the objects of one application against the rest of the cluster, after all GitOps objects have been rendered. */
  readonly checkObjects?: (
    gitOpsObject: GitOpsObject,
    manifests: readonly Manifest[],
    scope: RenderScope,
  ) => Pick<RenderedApplication, 'findings' | 'assumptions'>
  /** Takes the place of both checks in an outline. Returns, as plain data, what they and the deferred objects use from outside the entry point. */
  readonly outlineInputs: (gitOpsObject: GitOpsObject, scope: RenderScope) => unknown
}

/** The destination of an Argo CD Application that deploys to the cluster in which Argo CD runs. */
export const IN_CLUSTER = 'in-cluster'
