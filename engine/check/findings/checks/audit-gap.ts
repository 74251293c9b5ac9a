/** Why the objects of a real cluster do not decide an expectation of `--audit`, and the wording for it. */
import { type CheckProblemText, checkProblemText } from '../../../conditions/problems/problem-text.ts'
import type { Lookup } from '../../../etcd/coverage.ts'
import type { ReadFailure } from '../../model/applications/cluster-snapshot.ts'
import { joinNames } from '../wording.ts'

export type AuditGap =
  | { readonly type: 'needs-steps' | 'needs-time' | 'not-true-now' | 'manifests-not-loaded' | 'too-costly' }
  /** `name` is that of a CEL function. */
  | { readonly type: 'needs-simulation'; readonly name: string }
  | { readonly type: 'unknown-readiness'; readonly object: string }
  | { readonly type: 'masked-value'; readonly object: string; readonly field: string }
  | { readonly type: 'unread'; readonly lookups: readonly Lookup[] }

/** Where the objects come from. */
export interface AuditSource {
  /** As a sentence names it. */
  readonly name: string
  /** Why a request to the cluster has failed. Absent for a dump. */
  readonly failureOf?: (lookup: Lookup) => ReadFailure | undefined
}

const SIMULATE = 'Run the Check without --audit to test it in a simulated cluster.'

export const lookupSubject = ({ resource, namespace, name }: Lookup): string =>
  `${name ? `${resource}/${name}` : resource}${namespace ? ` in the namespace ${namespace}` : ''}`

function describeUnread(lookups: readonly Lookup[], { failureOf }: AuditSource): CheckProblemText {
  const subjects = joinNames(lookups.map(lookupSubject))
  if (!failureOf)
    return checkProblemText(
      `it depends on ${subjects}, which the dump does not show in full`,
      'Add that to the dump, or use --context. A dump cannot show that a namespace has no object of a kind.',
    )
  const failures = lookups.map(failureOf)
  if (failures.includes('denied'))
    return checkProblemText(
      `it depends on ${subjects}, which you have no permission to read`,
      'Use an account that may get and list them.',
    )
  if (lookups.some(({ resource, name }) => resource === 'secrets' && !name))
    return checkProblemText(
      'it depends on the list of Secrets, which kubefold never requests',
      'Audit a dump that has them.',
    )
  return checkProblemText(`it depends on ${subjects}, which could not be read`, 'Run the audit again.')
}

export function describeAuditGap(gap: AuditGap, source: AuditSource): CheckProblemText {
  switch (gap.type) {
    case 'needs-steps':
      return checkProblemText('it depends on steps, faults or generated objects, which an audit does not run', SIMULATE)
    case 'needs-time':
      return checkProblemText('it is about a period of time, and an audit sees one moment', SIMULATE)
    case 'not-true-now':
      return checkProblemText(
        'its condition is false now, but may be true at another time',
        'To require it at every moment, use "always".',
      )
    case 'needs-simulation':
      return checkProblemText(`the objects of a cluster do not show the result of ${gap.name}()`, SIMULATE)
    case 'manifests-not-loaded':
      return checkProblemText('"ready" is about the manifests of the Check, which could not be read')
    case 'too-costly':
      return checkProblemText(
        'its condition is too costly to evaluate for so many objects',
        'Select fewer objects, or audit a dump of one namespace.',
      )
    case 'unknown-readiness':
      return checkProblemText(
        `the status of ${gap.object} does not show whether it is ready`,
        'State the expectation about the fields of its status.',
      )
    case 'masked-value':
      return checkProblemText(
        `it reads ${gap.field} of ${gap.object}, which kubefold masks or does not keep`,
        'Select other objects, or test with has() only whether the field is set.',
      )
    case 'unread':
      return describeUnread(gap.lookups, source)
  }
}
