/**
 * The text for an expectation that held, although a lint has warned of a mistake that no run can show.
 *
 * For example, a container's command needs a shell, and is run without one. The real program would fail, but a stand-in starts all the
 * same. So the expectation "held only if this is harmless", followed by the warning.
 */
import { counted } from '../../../std/plural.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { FindingText } from '../rule.ts'

export interface WarningDependentVerdict {
  readonly type: 'depends-on-warning'
  readonly expectationTexts: readonly string[]
  readonly warning: Pick<Finding, 'rule' | 'message'> & { readonly fix: string | undefined }
  /** A step has introduced the mistake, so the report has no other finding about it. */
  readonly isAfterSteps: boolean
}

interface FindingSubject {
  readonly rule: string
  readonly object?: string | undefined
}

/** Completes "only if …". */
export const warningClause = ({ rule, object }: FindingSubject): string =>
  `the warning ${rule} about ${object} is harmless`

export function describeWarningDependence(cause: WarningDependentVerdict): FindingText {
  const { expectationTexts, warning, isAfterSteps } = cause
  const subject = expectationTexts.length === 1 ? 'an expectation' : counted(expectationTexts.length, 'expectation')
  const details = [
    'The simulation does not show what this mistake does to the real program.',
    ...expectationTexts.map((text) => `It may break: ${text}`),
  ]
  const accept = `If it is harmless, add the rule "${warning.rule}" and this object to "ignore" in kubefold.yaml.`
  return {
    message: `${subject} held only if this is harmless: ${isAfterSteps ? 'after a step, ' : ''}${warning.message}`,
    because: details,
    brief: details,
    fix: warning.fix ? `${warning.fix} ${accept}` : accept,
  }
}
