/** The result of `kubefold check`, from which every output format is written. */

import type { Millis } from '../../../std/time.ts'
import type { Skipped, SourceType } from '../applications/application.ts'
import type { DeploymentEvidence } from '../findings/deployment-evidence.ts'
import type { Doubt } from '../findings/doubt.ts'
import type { Finding, Place } from '../findings/finding.ts'
import type { ValuesSearch } from '../findings/values-result.ts'
import type { Assumption } from '../objects/assumption.ts'
import type { Secrets } from '../objects/secrets.ts'
import type { ScenarioName, ScenarioResult } from '../runs/scenario-result.ts'
import type { KubernetesVersion } from '../versions/kubernetes-version.ts'
import type { BaseInfo, ChangeResult } from './change-result.ts'
import type { CheckResult } from './check-result.ts'
import type { FixSearch } from './fix-result.ts'
import type { ApplicationGraph } from './graph-result.ts'

/** A finding that the user has accepted, or that the old revision (`--base`) has too. It does not affect the exit code. */
export interface AcceptedFinding extends Finding {
  /** `ignore`, `lints` and `severity` are the fields of the Config that accept it or turn its rule off. */
  readonly acceptedBy: 'annotation' | 'ignore' | 'lints' | 'severity' | 'baseline' | 'base'
  readonly reason?: string
}

export interface ObjectResult {
  /** `Deployment default/web` */
  readonly object: string
  readonly place: Place
  /** `unjudged`: its readiness cannot be known here. `valid`: it was validated and not simulated (`--static`). */
  readonly verdict: 'ready' | 'not ready' | 'unjudged' | 'valid'
  /** Present for a custom resource that no schema covered. */
  readonly isValidated?: false
  /** It is ready, but no Pod ran for it: it is scaled to zero, or is not a workload. */
  readonly hasNoPods?: true
}

export interface ApplicationResult {
  readonly name: string
  readonly type: SourceType
  readonly path: string
  /** The cluster that it shares with other applications, if that is known. */
  readonly environment?: string | undefined
  /** The Flux or Argo CD object that deploys it: `HelmRelease shop/web`. */
  readonly deployedBy?: string | undefined
  /** Why it is taken to be deployed, or not to be. */
  readonly evidence?: DeploymentEvidence
  /** What was not understood about its deployment. With any, what is deployed may differ from what was checked. */
  readonly doubts?: readonly Doubt[]
  readonly nodes: number
  /** Simulated time until every object was ready; undefined if that never happened or nothing was simulated. */
  readonly readyAfter: Millis | undefined
  /** The objects that the API server accepted, and custom resources that were not validated. */
  readonly objects: readonly ObjectResult[]
  /** The titles of the objects that the API server rejected. Absent if there are none. */
  readonly rejected?: readonly string[]
  /** The titles of the objects that an accepted or lowered error stopped, so that their other failures are unknown. */
  readonly unchecked?: readonly string[]
  /**
   * The result of a simulation in which the objects and keys that errors report as missing were made up. It applies if the user accepts
   * those errors.
   */
  readonly ifLacksAccepted?: Pick<ApplicationResult, 'objects' | 'readyAfter'> | undefined
  readonly findings: readonly Finding[]
  readonly accepted?: readonly AcceptedFinding[]
  readonly assumptions: readonly Assumption[]
  readonly scenarios: readonly ScenarioResult[]
  /** Present with `--base`. */
  readonly change?: ChangeResult
  /** Present if `buildsGraphs` was set, unless the application is unchanged. */
  readonly graph?: ApplicationGraph
}

export type Outcome = 'passed' | 'failed' | 'inconclusive'

/** The values of `--fail-on`. Each includes those before it. */
export const FAIL_ON_LEVELS = ['error', 'warning', 'advice'] as const

/** Which findings fail a run besides errors. */
export interface FailureThreshold {
  /** `--fail-on` */
  readonly failOn?: (typeof FAIL_ON_LEVELS)[number] | undefined
  /** `--strict`, which does what `--fail-on advice` does. */
  readonly strict?: boolean | undefined
  /** The rules whose findings are never advice, because the user has asked for them. */
  readonly requestedRules?: readonly string[]
}

/** How a whole run ends, before its threshold and `--allow-inconclusive` apply. */
export interface RunVerdict {
  readonly outcome: Outcome
  /** Why the run cannot pass, whatever its findings are. */
  readonly problem: string | undefined
}

export interface Report {
  /** Set once the report is complete, so that a format which sets findings aside cannot arrive at another. */
  readonly verdict?: RunVerdict
  /** Set with the verdict, so that a format can say which warnings failed the run. */
  readonly threshold?: FailureThreshold | undefined
  /** How many files were read. */
  readonly files: number
  /** `--nodes`, which the JSON reports if no application has a cluster. */
  readonly nodes?: number
  /** The `kubefold.yaml` that applied. */
  readonly configFile?: string
  /** `--kubernetes-version` or `cluster.version` */
  readonly kubernetesVersion?: KubernetesVersion
  /** Neither `--self-contained`, `cluster.existing` nor a real cluster says what exists besides the input. */
  readonly isClusterUnknown?: true
  /** `--base` */
  readonly base?: BaseInfo
  /** The names of the real cluster and of the dump that were read. A Check starts without their objects. */
  readonly liveSources?: readonly string[]
  /** What is known about the health of the live objects that the manifests define. `ignored`: a snapshot file does not have it. */
  readonly liveHealth?: 'ignored' | { readonly problems: number; readonly unread: readonly string[] } | undefined
  /** `--audit`: the cluster or the dump on which the Checks were judged, as a sentence names it. */
  readonly audited?: string
  /** No changed file is an input, so nothing was loaded, and the report lists nothing. */
  readonly touchesNoInput?: true
  /** The number of unchanged applications that `--base` did not render. Their old findings and skipped files are missing. */
  readonly notRendered?: number
  readonly seed: number
  readonly timeout: Millis
  readonly isStatic: boolean
  readonly applications: readonly ApplicationResult[]
  readonly checks: readonly CheckResult[]
  /** Present with `--search-values`. */
  readonly searches?: readonly ValuesSearch[]
  /** Present if verified fixes were searched for. */
  readonly fixSearch?: FixSearch
  /** Findings that belong to no application and no Check. */
  readonly findings: readonly Finding[]
  readonly accepted?: readonly AcceptedFinding[]
  readonly skipped: readonly Skipped[]
  /** The scenarios that were requested. */
  readonly scenarios?: readonly ScenarioName[]
  /** `--allow-empty` */
  readonly allowsEmpty?: boolean
  /** `--require-coverage` */
  readonly requiresCoverage?: boolean
  /** The text of the baseline that `--write-baseline` asked for. */
  readonly baseline?: string
  /** Masks the values of Secrets in source text that a format quotes. The other fields are masked already. */
  readonly secrets?: Secrets
}
