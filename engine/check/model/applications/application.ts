/**
 * Defines an application: a set of manifests that are deployed together, and are checked in a simulated cluster of
 * their own.
 *
 * Its source is a group of plain manifest files, a kustomization or a Helm chart.
 *
 * With `--base`, a unit (a discovered chart or kustomization, or an entry point of Flux or Argo CD) that the change does not affect is
 * not rendered. It is only outlined, from the text of its files.
 */

import type { Outline } from '../files/outline.ts'
import type { SetFlag } from '../files/set-flags.ts'
import type { DeploymentEvidence } from '../findings/deployment-evidence.ts'
import type { Doubt } from '../findings/doubt.ts'
import type { Finding } from '../findings/finding.ts'
import type { Assumption } from '../objects/assumption.ts'
import type { Manifest } from '../objects/manifest.ts'
import type { PublicWords } from '../objects/secrets.ts'
import type { PipelineObject } from './cluster-listing.ts'
import type { DeliveryTool } from './delivery.ts'
import type { Guess } from './guess.ts'
import type { RenderedRelease } from './helm-revision.ts'
import type { LiveCluster } from './live-cluster.ts'

/** The default values of a chart that are null or empty. */
interface BlankValues {
  /** The last key of each, in lower case. */
  readonly keys: readonly string[]
  /** The lines of templates that read one, as `file:line`. */
  readonly lines: readonly string[]
}

export type SourceType = 'manifests' | 'kustomize' | 'helm'

/** What the command that installs an application gives it besides its files. */
export interface InstallTarget {
  readonly namespace?: string | undefined
  readonly releaseName?: string | undefined
}

export interface Application {
  /** The name is unique in the application's environment. It is usually the path. */
  readonly name: string
  readonly type: SourceType
  readonly path: string
  /** The manifests are ready to apply. They exclude kubefold's own kinds, Check and Config. */
  readonly manifests: readonly Manifest[]
  /** Problems with reading, building or rendering it. */
  readonly findings: readonly Finding[]
  readonly assumptions: readonly Assumption[]
  /** The cluster that it shares with other applications, if that is known. */
  readonly environment?: string | undefined
  /** The namespace that `--namespace`, the Config or a deploy command gives it. */
  readonly installNamespace?: string | undefined
  /** Nothing states where its objects without a namespace go. They are in `default`, or in an `installNamespace` that is a guess. */
  readonly isNamespaceGuessed?: true
  /** For a chart that no cluster is known to run: renders it with another namespace or release name. */
  readonly renderAt?: (target: InstallTarget) => Pick<Application, 'manifests' | 'delivery' | 'release'>
  /** The Flux or Argo CD object that deploys it. */
  readonly deployedBy?: Manifest | undefined
  /** How it is installed and upgraded. By default, with `kubectl apply`. */
  readonly delivery?: DeliveryTool | undefined
  /** The Helm release, if the chart renders or rejects its values. The manifests of its `renderer` are also ready to apply. */
  readonly release?: RenderedRelease | undefined
  /** The values files and flags of its chart. Except for a HelmRelease, they are known even if the chart is not. */
  readonly chartValues?: { readonly files: readonly string[]; readonly set: readonly SetFlag[] } | undefined
  /** The file in the chart's `ci/` folder that has its values. */
  readonly ciValues?: string | undefined
  /** Why it is taken to be deployed, or not to be. Without evidence, its faults count as if it were. */
  readonly evidence?: DeploymentEvidence | undefined
  /** What was not understood on the way from a deploy command or a GitOps root to its objects. */
  readonly doubts?: readonly Doubt[] | undefined
  /** Such doubts about an application that the user has named. Reports mention them, but they lower no error. */
  readonly overruledDoubts?: readonly Doubt[]
  /** The doubts about single files of plain manifests, by path. */
  readonly fileDoubts?: ReadonlyMap<string, Doubt>
  /** It is one of several at the root of a repository, and nothing says how it is deployed. */
  readonly isDeploymentUnstated?: true
  /** The label of the entry point from which Flux or Argo CD reaches it. */
  readonly entryPoint?: string | undefined
  /** A program such as `envsubst` or `sed` edits its manifests before they are applied. */
  readonly isEditedByPipeline?: true
  /** The guesses of discovery that it depends on. Each is also among `assumptions`. */
  readonly guesses?: readonly Guess[] | undefined
  /** For a chart that was only discovered, the values that its user must give. `any` if it gets values that are not known. */
  readonly blankValues?: BlankValues | 'any' | undefined
  /** Manifests that this application needs, and that were copied from another application. */
  readonly copiedFromOthers?: readonly Manifest[]
  /** For the old revision from a dump, the titles of the objects that were copied from the new revision. */
  readonly copiedFromNewRevision?: ReadonlySet<string>
  /** For the same revision, the whole live objects by their ids, as far as it is known which of their fields the tool has applied. */
  readonly liveObjects?: Readonly<Record<string, Manifest['object']>>
  readonly createdByPipeline?: readonly PipelineObject[] | undefined
  readonly builtImages?: readonly BuiltImage[]
  /** With `--context` or a snapshot, the real cluster that it is deployed to. */
  readonly liveCluster?: LiveCluster
  /** If that cluster is the base too, the titles of the objects that it may or may not have, because they were not read. */
  readonly unreadObjects?: readonly string[]
  /** It refers to an object that another source would have made, had its build not failed. */
  readonly needsUnbuiltObjects?: boolean
  /** With `needsUnbuiltObjects`: the names of the other objects that it lacks, which no failed build explains. */
  readonly unexplainedNames?: readonly string[]
  /** Set if its unit was only outlined, so that it may lack its objects and findings. */
  readonly outline?: Outline | undefined
  /** Set if it was taken from the index of applications, so that its chart and the places of its fields are slow to get. */
  readonly indexed?: IndexedApplication
}

interface IndexedApplication {
  /** The ID of its render, which is the same in the old and the new revision. */
  readonly unit: string
  /** What masking needs to know about its Helm release, if it has one. */
  readonly publicWords: PublicWords | undefined
  /** The findings about its chart that do not depend on its objects. */
  readonly chartFindings: readonly Finding[]
}

/** The reason for which a whole chart or kustomization is skipped, perhaps by accident. */
export const HIDDEN_BY_GITIGNORE = 'a .gitignore file hides its folder'

/** A file or document that was not checked. */
export interface Skipped {
  readonly file: string
  readonly reason: string
  /** How to have it checked, if it may be deployed. */
  readonly remedy?: string
  /** A finding reports it, so it is a gap in the coverage too. */
  readonly isLeftOut?: true
  /** No cluster could accept it, as with `tsconfig.json`. Short reports do not mention it, and the JSON lacks this field. */
  readonly isUnrelated?: true
}

export const skipReasonText = ({ reason, remedy }: Skipped): string => (remedy ? `${reason} (${remedy})` : reason)

/** The result of reading, building or rendering one source. */
export type SourceLoadResult = Pick<Application, 'manifests' | 'findings' | 'assumptions'> & {
  /** For a kustomization that renders `helmCharts`, the content of the files that its build read. */
  readonly chartInputs?: readonly unknown[]
}

/** Whether the finding of a source means that some of its objects may be missing. */
export const leavesInputUnread = ({ severity, isInconclusive, gap }: Finding): boolean =>
  severity === 'error' || isInconclusive === true || gap !== undefined

export const failedLoad = (findings: readonly Finding[]): SourceLoadResult => ({
  manifests: [],
  findings,
  assumptions: [],
})

export const mergeLoaded = (parts: readonly Partial<SourceLoadResult>[]): SourceLoadResult => ({
  manifests: parts.flatMap(({ manifests = [] }) => manifests),
  findings: parts.flatMap(({ findings = [] }) => findings),
  assumptions: parts.flatMap(({ assumptions = [] }) => assumptions),
})

/** An image that the repository builds itself. */
export interface BuiltImage {
  readonly name: string
  /** The product that builds it, and replaces its name. Without one, a command puts it on the nodes, and `name` may have a tag and `*`. */
  readonly tool?: string
}
