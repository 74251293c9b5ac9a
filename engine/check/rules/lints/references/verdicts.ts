/** Gives the problem of a link the impact that its evidence supports. `load/absence/verdict.ts` weighs that evidence, as it does for rules. */

import { proofLines } from '../../../findings/cluster/absence-proof.ts'
import { isListedAsAbsent, isOwnSystemObject, proofOfAbsence } from '../../../load/absence/presence.ts'
import { type AbsenceEvidence, judgeAbsence } from '../../../load/absence/verdict.ts'
import type { ObjectName } from '../../../model/applications/cluster-listing.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import { hasDummyValue } from '../input/dummy-values.ts'
import type { LintProblem } from '../input/lint.ts'
import type { LintInput } from '../input/lint-input.ts'

/**
 * Both ends of the link are in the files, and cannot match.
 * @param otherEnds The targets. If a value in one of them is made up, the real one may match.
 */
export const asContradiction = (
  problem: LintProblem,
  lintInput: LintInput,
  otherEnds: readonly Manifest[] = [],
): LintProblem =>
  otherEnds.some((end) => hasDummyValue(lintInput, end, ['spec'])) ? problem : { impact: 'error', ...problem }

/** What the lints know about a missing target, besides the hints that they show. */
export type ProofOfMistake = Pick<AbsenceEvidence, 'hasSlip' | 'change' | 'isKnownAbsent'>

export const isProven = (proof: ProofOfMistake): boolean =>
  judgeAbsence({ ...proof, hasNearMiss: false, mayBeCreated: false }) === 'error'

/** Whether a complete list of the cluster's objects lacks it. A distribution adds its own objects to kube-system. */
export const isUnlisted = (lintInput: LintInput, target: ObjectName): boolean =>
  isOwnSystemObject(lintInput, target) ||
  isListedAsAbsent(target.namespace === 'kube-system' ? { listing: lintInput.listing } : lintInput, target)

/** The lines in which a problem cites its proof. */
export function citedProof(
  lintInput: LintInput,
  target: ObjectName,
  { isKnownAbsent, change }: ProofOfMistake,
): readonly string[] {
  const lines = proofLines(proofOfAbsence(isKnownAbsent ? lintInput : {}, target, change))
  const isByDescription = isKnownAbsent && lintInput.isClosed && !lintInput.isSelfContained
  return isByDescription ? [...lines, 'It is not in cluster.existing either.'] : lines
}
