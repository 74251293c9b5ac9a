/**
 * Decides how serious it is that a manifest refers to an object which is not in the input.
 *
 * Suppose that a Pod reads the ConfigMap `settings`, and that no file defines it. The cluster may have it all the same, so by default
 * kubefold only assumes that it exists. It is an error if there is evidence of a mistake: the files define `setings`, or the change under
 * test deletes `settings`, or a list of all the cluster's ConfigMaps lacks it. Every rule and lint that says that something is missing
 * collects such evidence itself, and asks here.
 */

import { breaksLink, type LinkChange } from '../../model/objects/link-change.ts'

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
  // These show a mistake, even if a controller or a script may create other objects.
  if (evidence.hasSlip || breaksLink(evidence.change)) return 'error'
  // These show one only if nothing else may create the target.
  if (evidence.hasNearMiss || evidence.isKnownAbsent) return evidence.mayBeCreated ? 'warning' : 'error'
  return evidence.isExpected || evidence.change ? 'warning' : 'assumption'
}
