/** The rule `not-working`: the diagnosis finds a fault that keeps no Pod from being ready, and that no other rule reports. */

import { mayExist, withEvidence } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'
import { type DiagnosedCause, describeDiagnosed } from './diagnosed.ts'

export const MAX_TRACED_WORKLOADS = 50

export interface NotWorkingCause extends DiagnosedCause {
  /** Set if the fault is certain, provided that the cluster lacks the object with this title. */
  readonly absent?: { readonly title: string; readonly isAssumedToExist: boolean }
}

/**
 * The finding is usually a warning. With `absent`, it is an error, unless something outside the files may create that
 * object: the doubt then lowers it to a warning again.
 */
function describeNotWorking(cause: NotWorkingCause): FindingText {
  const { absent } = cause
  const text = describeDiagnosed(cause)
  if (!absent) return text
  return { ...text, severity: 'error', doubt: absent.isAssumedToExist && withEvidence(mayExist(absent.title)) }
}

export const notWorkingRule: Rule<NotWorkingCause> = {
  name: 'not-working',
  severity: 'warning',
  description: 'An object is ready, but cannot do its work.',
  why: `The deployment succeeds, and requests or Jobs fail afterwards. For example, a client's password may differ from that of its database. It is an error if requests go to a Service that is known to have no endpoints. In an application with more than ${MAX_TRACED_WORKLOADS} workloads, only the lints examine the connections of ready Pods.`,
  fix: 'Correct the root cause that the message names.',
  requires: ['simulation'],
  describe: describeNotWorking,
}
