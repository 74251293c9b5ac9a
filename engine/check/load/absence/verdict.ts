/**
 * Decides what follows from a reference whose target is not in the input. The cluster may have the target all the same, so its absence is
 * an error only with evidence. Every rule that says that something is missing collects that evidence, and asks here.
 * Evidence is a near miss, a complete list of the target's kind, or a change that removes the target. Without it, the result is a warning
 * or an assumption.
 */

export interface AbsenceEvidence {
  /** The input has what was probably meant: a similar name or similar labels, or the same name in another namespace. */
  readonly hasNearMiss: boolean
  /** A list that has every object of its kind lacks it, or the change under test removes it. */
  readonly isKnownAbsent: boolean
  /** The input would normally define it. That only suggests a mistake. */
  readonly isExpected?: boolean
  /** Something that was not read, such as an operator or a person, may well create it. */
  readonly mayBeCreated: boolean
}

/** With `warning` and `assumption`, the check goes on as if the object existed. */
export type AbsenceVerdict = 'error' | 'warning' | 'assumption'

export function judgeAbsence(evidence: AbsenceEvidence): AbsenceVerdict {
  if (evidence.hasNearMiss || evidence.isKnownAbsent) return evidence.mayBeCreated ? 'warning' : 'error'
  return evidence.isExpected ? 'warning' : 'assumption'
}
