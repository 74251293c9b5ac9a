/**
 * Tells from the findings of a report which documents kubefold has not understood: those that may not have been read,
 * built, rendered or validated. A secret may be anywhere in such a document, so it is quoted without its values.
 */
import type { Finding } from '../../model/findings/finding.ts'
import { ruleNamed } from '../../rules/registry.ts'

/** The rules of these groups judge objects that were read, built and validated. */
const GROUPS_AFTER_READING: ReadonlySet<string> = new Set(['cluster', 'scenarios', 'changes', 'versions'])

/** The rules of other groups that also judge only such objects. */
const RULES_AFTER_READING: ReadonlySet<string> = new Set([
  'api-warning',
  'invalid-promql',
  'address-conflict',
  'shared-object',
  'fixed-name',
  'assumed-release-name',
  'not-upgradable',
  'scientific-notation',
  'namespace-override',
  'check-broken',
  'check-step-failed',
  'check-not-started',
  'check-inconclusive',
  'check-conditional',
  'check-time-budget',
])

/** These rules of `changes` also report a revision that is invalid or was not rendered. */
const RULES_OF_UNREAD_CHANGES: ReadonlySet<string> = new Set(['upgrade-rejected', 'change-not-checked'])

/**
 * Whether the finding can only be about a document that was understood. False for every rule that is not listed here,
 * so that a new rule masks too much and not too little.
 */
export function presumesUnderstanding({ rule, isLint }: Finding): boolean {
  if (isLint || RULES_AFTER_READING.has(rule)) return true
  return GROUPS_AFTER_READING.has(ruleNamed(rule)?.group ?? '') && !RULES_OF_UNREAD_CHANGES.has(rule)
}
