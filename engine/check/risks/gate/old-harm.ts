/** Decides whether the base has a harm too, or whether a change has added it or made it clearly worse. */
import type { OperationName } from '../../model/risks/risk-operations.ts'
import type { Harm } from '../../model/risks/risk-report.ts'
import { isClearlyWorse } from '../run/harm.ts'

/** One symptom with one of its possible causes. Objects have the titles of the new revision. */
export interface SeenHarm {
  /** The kind of cause, and the object that has it. */
  readonly type: string
  readonly object: string
  /** The workload that was harmed. */
  readonly workload: string
  readonly operation: OperationName
  readonly harm: Harm
  readonly hasCondition: boolean
}

/** What these operations hit depends on which Pods happen to share a node. */
export const dependsOnPlacement = (operation: OperationName): boolean =>
  ['drain', 'node-loss', 'zone-loss'].includes(operation)

/**
 * A new name, namespace or image tag can put the Pods on other nodes. If the rules for placing and evicting them are
 * the same as before, the harm of a drain or of a lost node or zone therefore counts as old.
 */
export function isOldHarm(seen: SeenHarm, base: readonly SeenHarm[], hasSameLayout: boolean): boolean {
  if (hasSameLayout && dependsOnPlacement(seen.operation)) return true
  const hasSameCause = ({ type, object }: SeenHarm): boolean => type === seen.type && object === seen.object
  const asBad = base.filter(
    (old) =>
      old.operation === seen.operation &&
      (seen.hasCondition || !old.hasCondition) &&
      !isClearlyWorse(seen.harm, old.harm),
  )
  // Of several old causes that harm one workload together, each run may blame another.
  return base.some(hasSameCause) && asBad.some((old) => hasSameCause(old) || old.workload === seen.workload)
}
