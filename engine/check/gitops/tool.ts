/**
 * The interface between the checker and a GitOps tool, such as Flux or Argo CD. To follow a deployer (see `Deployer`) is to render the
 * objects that it deploys, which may include further deployers. An entry point is a root of the repository, such as `clusters/prod`,
 * whose deployers no other deployer deploys.
 */
import type { Finding } from '../manifests/finding.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { Application, Skipped } from '../sources/application.ts'
import type { Context } from '../sources/context.ts'

/** An object that makes a tool deploy something: a Flux Kustomization or HelmRelease, an Argo CD Application or ApplicationSet. */
export type Deployer = Manifest

/** What is known while the deployers of one entry point are followed. */
export interface Scope {
  /** Every file that is read through `context.files` counts as deployed, and is not checked again on its own. */
  readonly context: Context
  /** The root of the checked repository, to which the paths of local sources are relative. */
  readonly root: string
  /** The objects of a kind that the entry point has deployed so far, including those of `cluster.existing`. */
  readonly deployed: (kind: string) => readonly Manifest[]
  /** The objects of a kind anywhere in the input, as they are written. They may belong to other clusters. */
  readonly discovered: (kind: string) => readonly Manifest[]
  /** The deployers whose rendering failed or was incomplete, so that `deployed` may lack some of their objects. */
  readonly unread: readonly Deployer[]
  /** The custom APIs of the cluster, for Helm's `.Capabilities`: `cert-manager.io/v1`, `cert-manager.io/v1/Issuer`. */
  readonly apiVersions: readonly string[]
}

/**
 * What one deployer renders: manifests and findings, in the checker's own `Application` type (not Argo CD's). The manifests need no
 * further processing.
 */
export interface Target extends Omit<Application, 'environment' | 'deployedBy'> {
  /** The cluster that it goes to, if the deployer names one. By default, that of the deployer. */
  readonly destination?: string | undefined
  readonly skipped: readonly Skipped[]
  /** Custom APIs that a chart asked for and did not find. If the cluster gets one later, the deployer is followed again. */
  readonly missedApiVersions?: readonly string[] | undefined
}

export interface GitOpsTool {
  readonly isDeployer: (manifest: Manifest) => boolean
  /**
   * True if the deployer should be followed later, because one in `pending` may deploy what it needs. If all are waiting, the first is
   * followed to break the deadlock.
   */
  readonly isWaiting: (deployer: Deployer, scope: Scope, pending: readonly Deployer[]) => boolean
  /** Renders a deployer. The caller then follows any deployers among the resulting manifests. */
  readonly follow: (deployer: Deployer, scope: Scope) => readonly Target[]
  /** Checks a deployer's references after all deployers have been followed. The findings are added to its first target. */
  readonly review?: (deployer: Deployer, scope: Scope) => readonly Finding[]
}

/** The destination of an Argo CD Application that deploys to the cluster in which Argo CD runs. */
export const IN_CLUSTER = 'in-cluster'
