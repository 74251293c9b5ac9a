/** The options for checking one application, and the cluster that the check leaves behind, from which an upgrade continues. */

import type { History } from '../../../cluster/history.ts'
import type { Millis } from '../../../std/time.ts'
import type { SchemaSources } from '../../load/crds/sources.ts'
import type { SameClusterApplications } from '../../load/environments.ts'
import type { ClusterQueries } from '../../load/references/cluster-queries.ts'
import type { Application } from '../../model/applications/application.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { LintSelection } from '../../model/applications/config.ts'
import type { Environment } from '../../model/applications/environment.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { AppliedManifest } from '../../model/objects/applied-manifest.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import type { ApplicationResult } from '../../model/results/report.ts'
import type { ScenarioName } from '../../model/runs/scenario-result.ts'
import type { PlanOptions } from '../setup/plan.ts'
import type { DeployedCluster } from './deploy.ts'

export interface ApplicationOptions {
  /** The Config, and the objects that the cluster already has. */
  readonly environment: Environment
  readonly seed: number
  readonly timeout?: Millis
  /** Validate and lint without simulating. */
  readonly isStatic?: boolean
  /** Settings that turn lints on or off. The first one that mentions a lint decides. */
  readonly lints?: readonly LintSelection[]
  /** Also report the lints that an annotation ignores, for a caller that counts them. */
  readonly keepsIgnored?: boolean
  readonly scenarios?: readonly ScenarioName[]
  /** The objects of other applications that may share the cluster. */
  readonly neighbours?: ClusterQueries | undefined
  /** The applications that are known to share the cluster, including this one. `neighbours` can have more. */
  readonly peers?: SameClusterApplications | undefined
  /** The NetworkPolicies that set a namespace up for all applications in it. */
  readonly namespacePolicies?: ClusterQueries | undefined
  /** The objects of other environments that may be parts of the same cluster. They can only suppress a finding. */
  readonly complements?: ClusterQueries | undefined
  /** The StorageClasses of all applications outside environments. A claim may name one of them. */
  readonly storageClasses?: ClusterQueries | undefined
  /** Present with `--base`. */
  readonly changedObjects?: PlanOptions['changedObjects']
  /** An upgrade follows, so the objects are written as the application's tool writes them. */
  readonly writesAsTool?: boolean | undefined
  /** Schemas for the custom resources whose CRDs the application does not hold. */
  readonly schemasOf?: (application: Application) => SchemaSources
  /** The input, to find the line of a problem inside a value. */
  readonly inputFiles?: FileTree
  /** The Secrets of the whole input, which a plan must not show. */
  readonly secrets?: Secrets
  readonly onProgress?: (text: string) => void
}

/** The cluster in which an application was checked. */
export interface Installation {
  readonly history: History
  readonly setup: ClusterSetup
  readonly options: ApplicationOptions & PlanOptions
  readonly applied: readonly AppliedManifest[]
  /** Custom resources for which the cluster has no CRD. */
  readonly unvalidated: readonly Manifest[]
  /** Absent if it was only validated. */
  readonly deployed?: DeployedCluster
}

export interface ResultWithInstallation {
  readonly result: ApplicationResult
  /** Undefined if there are no manifests. */
  readonly installation: Installation | undefined
}
