/** What every remedy of the catalogue takes and gives. A trial simulates the manifests with a set of remedies. */

import { type ContainerWithPath, containersOf } from '../../../api/pod-template.ts'
import type { Adjustment, RemedyParameters } from '../../../diagnosis/causes/outages/treatment.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import type { ObjectChange } from '../../model/applications/remedy.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { RemedyName } from '../../model/results/fix-result.ts'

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
  readonly whyNotProduction?: ((workload: Workload) => string | undefined) | undefined
}

/** A workload among the objects that are deployed with it. */
export interface Target {
  readonly workload: Workload
  readonly index: ManifestIndex
  readonly settings: RemedySettings
  /** A Check is broken while none of its Pods is ready, so it matters even if no Service sends it requests. */
  readonly mustStayUp?: boolean
}

/** A change of one workload, as data. Only reports read its summary. */
export interface TypedRemedy {
  /** An `edit` belongs to one cause, and is not in the catalogue. */
  readonly remedy: RemedyName | Adjustment['type'] | 'edit'
  /** The title of the workload, or of the first object that an `edit` changes. */
  readonly workload: string
  readonly container?: string
  readonly parameters: RemedyParameters
  /** Remedies with the same slot change the same fields, so a set has at most one of them. */
  readonly slot: string
  /** If two causes call for remedies with the same slot, the one with the greater strength is kept. */
  readonly strength: number
  readonly summary: string
  readonly changes: readonly ObjectChange[]
  readonly caveat?: string
  /** What the user must confirm before applying it. */
  readonly toConfirm?: string
  /** `--fix` does not write it, because the owner has to choose a value or to accept a drawback. */
  readonly needsDecision?: true
}

/** A remedy of the catalogue. The definition of a cause says whether it is worth a trial. */
export interface Remedy extends TypedRemedy {
  /** Only the search for the fix of a Check adds an `edit`. */
  readonly remedy: RemedyName | 'edit'
  /** A Check has no symptoms for each workload, so it tries the remedies by rank, from 0. Without a rank, it does not try this one. */
  readonly rank?: number | undefined
}

type Placement = Pick<TypedRemedy, 'workload' | 'slot' | 'strength'>

/** A remedy as a file of the catalogue gives it. Those of one slot are listed in the order of their trials. */
export type Proposal = Omit<Remedy, keyof Placement>

export function withSlots<Proposed extends Omit<TypedRemedy, keyof Placement>>(
  target: Target,
  proposals: readonly Proposed[],
): readonly (Proposed & Placement)[] {
  const workload = titleOfTarget(target)
  return proposals.map((proposal, position) => {
    const { remedy, container = '', parameters } = proposal
    // The first probe is the most thorough one. Of all other remedies, the first is the mildest.
    const strength = parameters.count ?? parameters.seconds ?? (parameters.handler ? -position : position)
    return { ...proposal, workload, slot: `${workload} ${remedy} ${container}`, strength }
  })
}

export const titleOfTarget = ({ workload }: Target): string => titleOf(workload.manifest)

/** The containers of its Pods, without the init containers. */
export const appContainersOf = ({ workload }: Target): readonly ContainerWithPath[] =>
  containersOf(workload).filter(({ container }) => workload.spec.containers.includes(container))
