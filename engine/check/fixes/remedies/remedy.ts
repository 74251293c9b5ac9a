/** What every remedy of the catalogue takes and gives. A trial simulates the manifests with a set of remedies. */

import { type ContainerWithPath, containersOf } from '../../../api/pod-template.ts'
import type { DisruptionCause } from '../../../diagnosis/outages/causes.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import type { OfferedRemedy, RemedyName } from '../../model/fix-result.ts'
import { titleOf } from '../../model/identity.ts'
import type { ManifestIndex } from '../../model/inventory.ts'
import type { Manifest } from '../../model/manifest.ts'
import type { ObjectChange } from '../../model/remedy.ts'
import type { Workload } from '../../model/workload.ts'

/** What the catalogue needs to know beyond the manifests. */
export interface RemedySettings {
  /** `--skip-remedy` */
  readonly skipped?: readonly RemedyName[] | undefined
  /** The user has given the Kubernetes version, so the trials validate against it. */
  readonly hasVersion?: boolean
  /** The image rules, which may state that an image keeps data or must be a single instance. */
  readonly images?: readonly ImageRule[]
  /** The objects that the steps of a Check apply. */
  readonly appliedInSteps?: readonly Manifest[]
  readonly whyNotProduction?: (workload: Workload) => string | undefined
}

/** A workload among the objects that are deployed with it. */
export interface Target {
  readonly workload: Workload
  readonly index: ManifestIndex
  readonly settings: RemedySettings
  /** A Check is broken while none of its Pods is ready, so it matters even if no Service sends it requests. */
  readonly mustStayUp?: boolean
}

/** What a trial showed about a workload: the root cause of a scenario's finding, or a lint that the remedies have brought about. */
export type Symptom = DisruptionCause | { readonly type: 'lint'; readonly lint: string }

export interface Remedy extends OfferedRemedy {
  /** Remedies of one workload with the same slot change the same fields, so a set has at most one of them. */
  readonly slot: string
  readonly changes: readonly ObjectChange[]
  /** Whether it is worth a trial. The trial decides whether it helps. */
  readonly addresses: (symptom: Symptom) => boolean
  /** A Check has no symptoms for each workload, so it tries the remedies by rank, from 0. Without a rank, it does not try this one. */
  readonly rank?: number | undefined
  readonly caveat?: string
}

/** A remedy as a file of the catalogue gives it. Those of one slot are listed from the mildest to the strongest. */
export type Proposal = Omit<Remedy, 'workload' | 'slot'> & { readonly container?: string }

export const isLint = (symptom: Symptom, ...lints: readonly string[]): boolean =>
  symptom.type === 'lint' && lints.includes(symptom.lint)

export const titleOfTarget = ({ workload }: Target): string => titleOf(workload.manifest)

/** The containers of its Pods, without the init containers. */
export const appContainersOf = ({ workload }: Target): readonly ContainerWithPath[] =>
  containersOf(workload).filter(({ container }) => workload.spec.containers.includes(container))
