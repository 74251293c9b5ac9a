/**
 * Declares how `kubefold check` takes the target version into account. The target version is the Kubernetes version of
 * the user's cluster, which may differ from the one that kubefold simulates. The implementation needs a large table
 * that the browser course must not download, so `withKubernetesVersion` adds it to the configuration.
 */

import type { Finding } from '../findings/finding.ts'
import type { Manifest } from '../objects/manifest.ts'
import type { ClusterSetup } from './cluster-setup.ts'

export interface TargetVersion {
  /** For Helm's `.Capabilities`: each built-in `group/version` and `group/version/Kind`. Undefined if no version is given. */
  readonly builtInApis: readonly string[] | undefined
  /**
   * Reports what the version refuses, drops or deprecates, and adds to `setup` the substitutes: changed objects that the simulated API
   * server accepts in place of the written ones.
   * `existing` is what the cluster already has, and `later` what is applied after the installation.
   */
  readonly plan: (setup: ClusterSetup, existing: readonly Manifest[], later: readonly Manifest[]) => void
  /** Adapts what the simulated API server said about the input. */
  readonly explain: (findings: readonly Finding[], setup: ClusterSetup) => readonly Finding[]
}
