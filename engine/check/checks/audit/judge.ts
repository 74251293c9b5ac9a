/**
 * Judges one expectation of an audit on an observed world, with the evaluator that the runs of a Check use.
 *
 * An observed world may be incomplete, so the value of the condition is not yet a verdict. Take "every Deployment has a
 * PodDisruptionBudget". If that is false, but the budgets were never read, the outcome is `undecided`
 * (`judgeWrongValue`). If it is true, but only the namespace `shop` was read, it has held with a remark that says so
 * (`judgeRightValue`).
 */

import type { World } from '../../../cluster/world.ts'
import type { ConditionValue } from '../../../conditions/evaluate.ts'
import { isMissingKeyError } from '../../../conditions/functions/cel-errors.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { describeMismatch, type NameMismatch } from '../../../conditions/problems/name-mismatch.ts'
import { untriedWaysOf } from '../../../conditions/scope.ts'
import { lenientWorld } from '../../../diagnosis/lookup/observed.ts'
import type { Lookup } from '../../../etcd/coverage.ts'
import { COST_LIMIT_EXCEEDED } from '../../../lang/cel/meter.ts'
import type { AuditGap } from '../../findings/checks/audit-gap.ts'
import type { AuditViolationCause } from '../../findings/checks/check-broken.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { explainCondition } from '../explain/explain.ts'
import { appliesThroughout } from '../file/check-file.ts'
import { isSatisfied } from '../run/satisfaction.ts'
import { locatedViolators } from '../verdicts/located-violations.ts'
import { appliedIn } from './applied.ts'
import type { MomentExpectation } from './decidable.ts'
import { maskedReadsOf } from './masked-values.ts'
import { lookupsOf, namespacesRead, readPartially, scopeText } from './partial-lists.ts'
import { certainViolators, type Evaluated, maskedGap } from './violation.ts'

export type Outcome =
  /** Each remark says what the verdict does not mean. */
  | { readonly verdict: 'held'; readonly remarks: readonly string[] }
  | { readonly verdict: 'broken'; readonly cause: AuditViolationCause }
  | { readonly verdict: 'not reached'; readonly mismatch: NameMismatch }
  | { readonly verdict: 'undecided'; readonly gap: AuditGap }

export interface Judgement {
  readonly outcome: Outcome
  /** Reading these may change or complete the outcome. */
  readonly unread: readonly Lookup[]
}

export const undecided = (gap: AuditGap): Outcome => ({ verdict: 'undecided', gap })

const unreadOutcome = (lookups: readonly Lookup[]): Outcome => undecided({ type: 'unread', lookups })

function gapOfValue({ error = '', unmodelled }: ConditionValue): AuditGap | undefined {
  if (error === COST_LIMIT_EXCEEDED || error.startsWith('operation cancelled')) return { type: 'too-costly' }
  if (!unmodelled) return undefined
  return unmodelled.type === 'readiness'
    ? { type: 'unknown-readiness', object: unmodelled.object }
    : { type: 'too-costly' }
}

/**
 * Judges a condition that does not have its expected value. That breaks only `always` and `never`, because any other
 * expectation may still be met later.
 */
function judgeWrongValue(expectation: MomentExpectation, wrong: Evaluated, error: string | undefined): Outcome {
  if (!appliesThroughout(expectation)) return undecided({ type: 'not-true-now' })
  const { condition, expected, world, seen, partial } = wrong
  const found = certainViolators(wrong)
  if ('type' in found) return undecided(found)
  // An object that merely lacks an optional field is not listed among those that are known to violate the condition.
  const evaluated = found.filter(({ isUnevaluated }) => !isUnevaluated)
  const violators = evaluated.length > 0 ? evaluated : found
  const hasNoValue = error !== undefined && evaluated.length === 0
  const unmatched = violators.length > 0 ? undefined : condition.references.find(({ matches }) => !matches(seen))
  const cause: AuditViolationCause = {
    type: 'violated-in-cluster',
    expectationName: expectation.name,
    expectationText: expectation.text,
    purpose: expectation.because,
    mismatch: unmatched?.mismatchIn(seen),
    observed: explainCondition(condition, seen, expected).message,
    violations: locatedViolators(violators, seen.world, []),
    scope: scopeText(world, partial),
    ...(hasNoValue && { evaluationError: isMissingKeyError(error) ? 'missing-field' : 'other' }),
  }
  return { verdict: 'broken', cause }
}

/**
 * Judges a condition that has its expected value. That counts only if it could have had another: something of each
 * listed kind was read, no value that it reads is masked, and each name in it matches an object.
 */
function judgeRightValue({ condition, world, seen, partial, masked }: Evaluated): Judgement {
  const isWhollyUnread = (resource: string): boolean => namespacesRead(world, resource).length === 0
  const unreadLists = partial.filter(isWhollyUnread).map((resource) => ({ resource }))
  if (unreadLists.length > 0) return { outcome: unreadOutcome(unreadLists), unread: [] }
  if (masked[0]) return { outcome: undecided(maskedGap(masked[0])), unread: [] }

  // A reference is a name or a selector in the condition. For each, this has whether it matches an object, and what that left unread.
  const readings = condition.references.map((reference) => ({
    reference,
    ...readPartially(world, (partly) => reference.matches({ ...seen, world: partly })),
  }))
  const unread = readings.flatMap(lookupsOf)
  const unmatched = readings.find((reading) => !('result' in reading && reading.result))
  if (unmatched) {
    const mismatch = unmatched.reference.mismatchIn(seen)
    const mayMatchUnreadObject = 'unread' in unmatched || unmatched.partial.some(isWhollyUnread)
    const outcome: Outcome = mayMatchUnreadObject
      ? unreadOutcome(lookupsOf(unmatched))
      : { verdict: 'not reached', mismatch }
    return { outcome, unread }
  }

  const unmatchedOptional = (condition.optionalReferences ?? []).filter(({ matches }) => !matches(seen))
  const caveats = [
    ...untriedWaysOf(condition, seen),
    ...unmatchedOptional.map((one) => describeMismatch(one.mismatchIn(seen)).message),
  ]
  const remarks = [scopeText(world, partial) ?? [], caveats.map((caveat) => `but ${caveat}`)].flat()
  return { outcome: { verdict: 'held', remarks }, unread }
}

/**
 * Evaluates the condition and judges its value. The outcome is `undecided` at once if the evaluation needs an object that was not read,
 * is too costly, or depends on a readiness that kubefold does not know.
 * @param manifests Those that the variable `ready` covers.
 */
export function judgeAtMoment(expectation: MomentExpectation, world: World, manifests: readonly Manifest[]): Judgement {
  const { condition } = expectation
  const reading = readPartially(world, (partly) => {
    const applied = condition.readsReady ? appliedIn(partly, manifests) : []
    const snapshot: Snapshot = { world: partly, applied, objectWithUnknownReadiness: undefined }
    return { snapshot, value: condition.evaluate(snapshot) }
  })
  const unread = lookupsOf(reading)
  if ('unread' in reading) return { outcome: unreadOutcome([reading.unread]), unread }
  const { snapshot, value } = reading.result
  const gap = gapOfValue(value)
  if (gap) return { outcome: undecided(gap), unread }
  const seen = { ...snapshot, world: lenientWorld(world) }
  const evaluated: Evaluated = {
    condition,
    expected: expectation.is !== 'never',
    world,
    seen,
    partial: reading.partial,
    masked: maskedReadsOf(condition, seen),
  }
  if (!isSatisfied(expectation, value)) return { outcome: judgeWrongValue(expectation, evaluated, value.error), unread }
  const judged = judgeRightValue(evaluated)
  return { outcome: judged.outcome, unread: [...unread, ...judged.unread] }
}
