/** A lead is what one cause of a broken Check points to: the remedies that are worth a trial, and the advice that no trial can test. */

import type { Adjustment } from '../../../diagnosis/causes/outages/treatment.ts'
import type { RemedyName } from '../../model/results/fix-result.ts'
import type { TypedRemedy } from './remedy.ts'

export interface Lead {
  /** The titles of the workloads that get the adjustments and remedies. If absent, any workload may need them. */
  readonly workloads?: readonly string[]
  readonly adjustments?: readonly Adjustment[]
  readonly remedies?: readonly RemedyName[]
  /** The edits that the cause itself calls for. */
  readonly edit?: TypedRemedy
  /** A sentence about what lies outside the manifests, such as the program, its clients or the nodes. */
  readonly suggestion?: string
}
