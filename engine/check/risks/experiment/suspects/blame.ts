/** What the suspects of all causes are made from. */
import type { IncidentCause } from '../../../../diagnosis/outages/traffic/causes.ts'
import type { Target } from '../../../fixes/remedies/remedy.ts'
import type { FieldPath } from '../../../model/identity.ts'
import type { Manifest } from '../../../model/manifest.ts'
import type { Subject } from '../experiment.ts'
import type { SubjectWorkload } from '../targets.ts'

export interface Blame {
  readonly subject: Subject
  /** The workload that suffers. */
  readonly workload: SubjectWorkload
  readonly target: Target
  /** The subject of the clause: the name of the workload, or `it` if the effect has named it. */
  readonly who: string
  /** Where the diagnosis has found the cause. */
  readonly at: { readonly manifest: Manifest; readonly field: FieldPath }
}

export type CauseOfType<Type extends IncidentCause['cause']['type']> = IncidentCause['cause'] & { readonly type: Type }
