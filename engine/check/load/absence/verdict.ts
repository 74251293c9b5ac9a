/**
 * Decides what follows from a link whose target is not in the input. The cluster may have the target all the same, so its absence is an
 * error only with evidence. Every rule and lint that says that something is missing collects that evidence, and asks here.
 */

import { breaksLink, type LinkChange } from '../../model/link-change.ts'

export interface AbsenceEvidence {
  /** The input has the target, except for a typo in its name or its namespace. A second object with that spelling is unlikely. */
  readonly hasSlip?: boolean | undefined
  /** What the change under test does to a link that resolved in the base. */
  readonly change?: LinkChange | undefined
  /** The input has what was probably meant, such as an object with a related name or with similar labels. */
  readonly hasNearMiss: boolean
  /** A list that has every object of its kind lacks it. */
  readonly isKnownAbsent: boolean
  /** The input would normally define it. That only suggests a mistake. */
  readonly isExpected?: boolean
  /** Something that was not read, such as an operator or a person, may well create it. */
  readonly mayBeCreated: boolean
}

/** With `warning` and `assumption`, the check goes on as if the object existed. */
export type AbsenceVerdict = 'error' | 'warning' | 'assumption'

export function judgeAbsence(evidence: AbsenceEvidence): AbsenceVerdict {
  if (evidence.hasSlip || breaksLink(evidence.change)) return 'error'
  if (evidence.hasNearMiss || evidence.isKnownAbsent) return evidence.mayBeCreated ? 'warning' : 'error'
  return evidence.isExpected || evidence.change ? 'warning' : 'assumption'
}
