/** The cause of a broken run. `checks/causes/` finds it, and the reports, the player and the search for fixes all read it. */

import type { FieldPath } from '../../../api/pod-template.ts'
import type { ReportedName } from '../../../diagnosis/causes/runs/catalogue.ts'
import type { Cause } from '../../../diagnosis/model/cause.ts'
import type { Edit } from '../../../diagnosis/model/edit.ts'
import type { ObjectReference } from '../../../diagnosis/model/subject.ts'
import type { IncidentCause } from '../../../diagnosis/outages/outage.ts'
import type { MomentSubject, Sentence } from './recorded-run.ts'

export interface RunCause {
  /** `unknown` if none was found. */
  readonly type: Cause['type'] | IncidentCause['cause']['type'] | ReportedName
  /** The object to change: the Deployment, and not its Pod. */
  readonly object?: ObjectReference | undefined
  /** The field of `object` to change. It need not exist yet. */
  readonly field?: FieldPath | undefined
  /** The run suggests this cause, but does not prove it. */
  readonly isLikely?: boolean
  readonly sentence: Sentence
  /** The start of `sentence` that a heading must keep, if that is more than its first sentence. */
  readonly gist?: Sentence | undefined
  /** What `object` does, in a few words for the drawing. Without it, the drawing shows the value of `field`. */
  readonly effect?: Sentence | undefined
  /**
   * Advice on how to remove the cause. Neither this advice nor the changes that the fields below propose have been
   * tried.
   */
  readonly cure?: Sentence | undefined
  /** The part of `cure` that no edit or remedy stands for, and that therefore still holds when those have failed. */
  readonly furtherCure?: Sentence
  /** Apart from `furtherCure`, `cure` only puts `edits` into words. Without this mark, it may offer more. */
  readonly editsExhaustCure?: true
  /** The same cause as an outage. It selects the remedies to try, such as a second replica (`fixes/remedies/`). */
  readonly outage?: IncidentCause
  /**
   * How many replicas `object` needs. This is not among the `edits`, because the remedies refuse to add replicas to
   * some workloads.
   */
  readonly enoughReplicas?: number | undefined
  /** Alternative sets of edits, the likeliest first. */
  readonly edits?: readonly (readonly Edit[])[] | undefined
  /** What the player marks beside `object`. */
  readonly subjects?: readonly MomentSubject[]
}
