/** The rule `ineffective-value`: a template reads a value that the user gives, but keeps it out of the manifests. */

import type { Finding } from '../../model/findings/finding.ts'
import type { ValuePath } from '../../model/findings/values-candidate.ts'
import { unseen } from '../doubts.ts'
import { causeUnder, type FindingText, type Rule } from '../rule.ts'
import { type GivenValue, givenValueName } from './value-wording.ts'

/** What keeps a value out. `line` is where the chart reads the value: `templates/web.yaml:17`. */
export type Obstacle = { readonly line: string } & (
  | /** The condition needs one of these other values, and none is set. */
  { readonly type: 'needs-other-value'; readonly others: readonly ValuePath[]; readonly isDoubtful: boolean }
  /** The default of another value takes precedence. */
  | { readonly type: 'overridden-by-default'; readonly other: ValuePath }
  /** The user has turned on `mode`, under which the chart reads the like-named `other` of another section. */
  | { readonly type: 'other-value-is-read'; readonly mode: ValuePath; readonly other: ValuePath }
  /** The value is `false` or 0, which the template takes for "not set". */
  | { readonly type: 'taken-for-unset' }
  | { readonly type: 'only-in-notes' }
)

export type IneffectiveValueCause = GivenValue & Obstacle

function describeIneffectiveValue(cause: IneffectiveValueCause): FindingText {
  const start = `the value ${givenValueName(cause)} has no effect: ${cause.line}`
  switch (cause.type) {
    case 'needs-other-value': {
      const others = cause.others.map((path) => path.join('.')).join(' or ')
      return {
        doubt: cause.isDoubtful && unseen('the other value is a credential, which is often added at deployment'),
        message: `${start} uses it only if ${others} is set`,
        fix: `Set ${others} too, or correct the condition in the template.`,
      }
    }
    case 'overridden-by-default': {
      const other = cause.other.join('.')
      return {
        message: `${start} uses it only if ${other} is empty, and the chart has a default for that`,
        fix: `Remove that default by setting ${other} to null, or give your value under that key.`,
      }
    }
    case 'other-value-is-read':
      return {
        message: `${start} reads ${cause.other.join('.')} in its place if ${cause.mode.join('.')} is on`,
        fix: 'Correct the key in the template, or give your value under that key.',
      }
    case 'taken-for-unset':
      return {
        message: `${start} treats false and 0 as not set`,
        fix: 'In the template, test the value with hasKey or kindIs "invalid". "default", "if" and "with" take false and 0 for empty.',
      }
    case 'only-in-notes':
      return {
        message: `${start} reads it, but no manifest does`,
        fix: 'Use it in the template that it is meant for, or remove it.',
      }
  }
}

export const ineffectiveValueRule: Rule<IneffectiveValueCause> = {
  name: 'ineffective-value',
  severity: 'warning',
  description: 'A value that you give to a chart has no effect, although a template reads it.',
  why: 'The chart renders the same manifests without the value. For example, the template may use it only if a second value is set too, or may treat false and 0 as not set.',
  fix: 'Look at the line of the template that the message names. Set the other value that it needs, or correct the template.',
  describe: describeIneffectiveValue,
}

/** For a release of which some values are not known: one of those may be the value that a condition tests. */
export const withoutBlameOnOtherValues = (findings: readonly Finding[]): readonly Finding[] =>
  findings.filter((finding) => {
    const type = causeUnder(ineffectiveValueRule, finding)?.type
    return type !== 'needs-other-value' && type !== 'overridden-by-default'
  })
