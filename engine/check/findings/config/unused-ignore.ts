/** The rule `unused-ignore`. */

import { suggestionFix } from '../../../std/did-you-mean.ts'
import { unique } from '../../../std/lists.ts'
import type { FindingText, Rule } from '../rule.ts'
import { unmatchedImageRuleText } from './unmatched-image-rule.ts'

export type UnusedIgnoreCause =
  /** `suggestion` is the sentence that names a similar rule. */
  | {
      readonly type: 'unknown-rule'
      readonly field: string
      readonly value: string
      readonly suggestion: string | undefined
    }
  | { readonly type: 'unused-entry'; readonly field: string }
  | { readonly type: 'unused-annotation'; readonly key: string }
  | { readonly type: 'unmatched-image-rule'; readonly match: string; readonly suggestion: string | undefined }
  | { readonly type: 'shadowed-image-rule'; readonly field: string; readonly earlierMatches: readonly string[] }

function describeUnusedIgnore(cause: UnusedIgnoreCause): FindingText {
  switch (cause.type) {
    case 'unknown-rule':
      return {
        message: `${cause.field} has no effect, because there is no rule "${cause.value}"`,
        fix: cause.suggestion ?? 'Use the name that the report shows in brackets after a finding.',
      }
    case 'unused-entry':
      return {
        message: `${cause.field} matches no finding`,
        fix: 'Remove it, or correct it. An object is written as in the report, such as "Deployment shop/web".',
      }
    case 'shadowed-image-rule':
      return {
        message: `${cause.field} has no effect on ${unique(cause.earlierMatches).join(', ')}, because only the first rule that matches an image applies`,
        fix: 'Add its settings to the earlier rule for each of these images.',
      }
    case 'unmatched-image-rule':
      return {
        severity: 'note',
        message: `${unmatchedImageRuleText(cause.match)} of the checked files, so it has no effect on them`,
        fix:
          suggestionFix(cause.suggestion) ?? 'Remove it, or write the image as its container does, with the registry.',
      }
    case 'unused-annotation':
      return { severity: 'note', message: `annotation "${cause.key}" matches no finding`, fix: 'Remove it.' }
  }
}

export const unusedIgnoreRule: Rule<UnusedIgnoreCause> = {
  name: 'unused-ignore',
  severity: 'warning',
  description:
    'An entry under "ignore" or "severity" in kubefold.yaml, or an ignore.kubefold annotation, matches no finding, or an image rule matches no image or is hidden by an earlier one.',
  why: 'The entry or annotation is misspelt or no longer needed, and it could hide a real problem later. An unused annotation and a rule without an image are reported only as notes.',
  fix: 'Remove it, or correct its rule, object or path.',
  describe: describeUnusedIgnore,
}
