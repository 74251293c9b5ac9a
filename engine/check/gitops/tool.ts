/** What the checker needs from a GitOps tool, such as Flux or Argo CD, to follow its objects to what they deploy. */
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
  /** The deployers that have been followed and whose objects are not all known. */
  readonly unread: readonly Deployer[]
  /** The custom APIs of the cluster, for Helm's `.Capabilities`: `cert-manager.io/v1`, `cert-manager.io/v1/Issuer`. */
  readonly apiVersions: readonly string[]
}

/** The result of one deployer. Its manifests are final: the tool has called `prepare`. */
export interface Target extends Omit<Application, 'environment' | 'deployedBy'> {
  /** The cluster that it goes to, if the deployer names one. By default, that of the deployer. */
  readonly destination?: string | undefined
  readonly skipped: readonly Skipped[]
  /** Custom APIs that a chart asked for and did not find. If the cluster gets one later, the deployer is followed again. */
  readonly missedApiVersions?: readonly string[] | undefined
}

export interface GitOpsTool {
  readonly isDeployer: (manifest: Manifest) => boolean
  /** True while something that the deployer needs may still be deployed. If all deployers wait, the first one is followed anyway. */
  readonly isWaiting: (deployer: Deployer, scope: Scope, pending: readonly Deployer[]) => boolean
  /** Deployers among the manifests of the targets are followed in turn. */
  readonly follow: (deployer: Deployer, scope: Scope) => readonly Target[]
  /** Judges a deployer's references after everything has been followed. The findings go to its first target. */
  readonly review?: (deployer: Deployer, scope: Scope) => readonly Finding[]
}

/** The destination of an Argo CD Application that deploys to the cluster in which Argo CD runs. */
export const IN_CLUSTER = 'in-cluster'
