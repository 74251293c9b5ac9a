/** Defines the options and the shared state of discovery, which is the search for applications in the user's files. */

import type { Config, SourceConfig } from '../../model/applications/config.ts'
import type { ReleaseOwner } from '../../model/applications/delivery.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Outlining } from '../../model/files/outline.ts'
import type { CreatedObject } from '../../model/files/pipeline.ts'
import type { SetFlag } from '../../model/files/set-flags.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { KustomizationReference } from './kustomize-references.ts'

/** What the input says about the release of a chart. */
export interface RequestedRelease {
  readonly chart: string
  readonly name: string | undefined
  readonly namespace: string | undefined
  /** The input has no other chart. */
  readonly isOnlyChart: boolean
}

/** How the input is installed in a real cluster. It applies where the input and the flags say nothing. */
export interface ExistingInstallation {
  readonly namespace: string | undefined
  /** What charts find in `.Capabilities.APIVersions`, apart from the built-in APIs. */
  readonly apiVersions?: readonly string[]
  readonly releaseOf: (files: FileTree, wanted: RequestedRelease) => ReleaseOwner | undefined
}

export interface SourceOptions {
  /** Set if `--base` may skip rendering what the change does not affect. It says which sources must be rendered all the same. */
  readonly outlining?: Outlining | undefined
  /** Files, folders, or `-` for standard input. If there are none, the Config's `sources` are used, or else `.`. */
  readonly paths: readonly string[]
  readonly config?: Config | undefined
  /** Patterns in .gitignore syntax, relative to the working directory or to a path given. */
  readonly exclude?: readonly string[] | undefined
  /** Values files and `--set` arguments for every chart. */
  readonly values?: readonly string[] | undefined
  readonly set?: readonly SetFlag[] | undefined
  /** The files `ci/*-values.yaml` of charts are not checked. */
  readonly skipsCiValues?: boolean | undefined
  /** Folders of test data are discovered like any others. */
  readonly readsTestData?: boolean | undefined
  /** The name of Helm releases. */
  readonly release?: string | undefined
  /** Further APIs that `.Capabilities` lists. */
  readonly apiVersions?: readonly string[] | undefined
  /** The namespace of objects that specify none, and of Helm releases. */
  readonly namespace?: string | undefined
  /** What the dump of `--base`, or the snapshot of a cluster, shows. */
  readonly installed?: ExistingInstallation | undefined
  /** Where a repository can be read in several ways: the readings that are already chosen, by the subject of their guess. */
  readonly choices?: ReadonlyMap<string, string> | undefined
  /** The values, release names, namespaces and variables in the repository's commands do not apply. */
  readonly ignoresPipelineSettings?: boolean | undefined
  /**
   * Objects are named as in baselines before format 3: a script that is named like a test deploys nothing, and a chart for another tool
   * is rendered in the namespace `default`.
   */
  readonly keepsFormerNames?: boolean | undefined
  /** The objects that those commands create. They are here so that the result of a query depends on them. */
  readonly createdByPipeline?: readonly CreatedObject[] | undefined
  /** What those commands deploy from hidden folders, which discovery does not otherwise enter. */
  readonly hiddenSources?: readonly string[] | undefined
  readonly stdin?: string | Uint8Array | undefined
  /** The objects of `cluster.existing`. */
  readonly existing?: readonly Manifest[] | undefined
}

/** The file name under which standard input is reported. */
export const STDIN_NAME = '<stdin>'

export interface DiscoveryContext {
  readonly files: FileTree
  readonly options: SourceOptions
  readonly config: Config
  readonly existing: readonly Manifest[]
  /** Whether Flux and Argo CD objects are followed to what they deploy. */
  readonly followsDeployers: boolean
  /** What the kustomization in a folder refers to, directly or through those that it includes. */
  readonly referencesOf: (folder: string) => readonly KustomizationReference[]
  /** What all kustomizations in the input refer to in other repositories. */
  readonly remoteReferences?: readonly KustomizationReference[]
  /** The Config's entry that is being loaded, if one is. */
  readonly source?: SourceConfig
}
