/**
 * Turns a diagnosis into the text of a finding. A diagnosis is a chain of links from a symptom to its root cause, such
 * as a wrong `targetPort`. The finding reuses the sentences that `kubefold why` prints for that root cause, with the
 * punctuation of a report.
 */

import type { Cause } from '../../../diagnosis/model/cause.ts'
import { type Chain, type Link, rootOf } from '../../../diagnosis/model/chain.ts'
import { titleOfReference } from '../../../diagnosis/outages/titles.ts'
import { diagnosisPart } from '../../../diagnosis/part.ts'
import { changeEn, recreateEn, stuckJobEn } from '../../../diagnosis/text/places.ts'
import type { NamedCause } from '../../model/findings/finding.ts'
import { namedCause } from '../../model/findings/named-cause.ts'
import { MASK } from '../../model/objects/secrets.ts'
import type { FindingText } from '../rule.ts'

export interface DiagnosedCause {
  /** The type of the root cause. */
  readonly type: Cause['type']
  readonly chain: Chain
}

export const diagnosedBy = (chain: Chain): DiagnosedCause => ({ type: rootOf(chain).cause.type, chain })

export const namedCauseOf = ({ cause, object, field }: Link): NamedCause =>
  namedCause(cause.type, object && titleOfReference(object), field)

/**
 * Rewrites a span that `why` has in backticks. A name gets double quotes, a number or a quoted text loses the
 * backticks, and any other text with spaces or quotes keeps them. A text that was cut short is left out, because
 * masking would not recognise the first half of a secret.
 * @param code The span without its backticks.
 */
function reportedCode(span: string, code: string): string {
  if (code.endsWith('…')) return '`…`'
  if (/^(?:\d+|"[^"]*")$/.test(code)) return code
  return /[\s"]/.test(code) ? span : `"${code}"`
}

const reportedText = (text: string): string => text.replace(/`([^`]*)`/g, reportedCode)

/**
 * Removes from a link what its sentence must not quote in a report. That is a line of the log, which the report shows
 * in lines of its own, and a host that comes from a Secret.
 */
function asReported(link: Link): Link {
  const { cause, object } = link
  if ('logLine' in cause) return { ...link, cause: { ...cause, logLine: undefined } }
  return 'host' in cause && object?.kind === 'Secret' ? { ...link, cause: { ...cause, host: MASK } } : link
}

export const statementOf = (link: Link): string =>
  reportedText(diagnosisPart().answerOf([asReported(link)], 'en').cause)

/**
 * Matches the first word of a sentence if a message should have it in lower case. It does not match a proper name such
 * as `Pod` or `Kubernetes`, or a kind before a quoted name, as in `Role "api"`. `Container` is no kind, so it always
 * matches.
 */
const ORDINARY_WORD = /^(?!Pod|Kubernetes)(?:Container|[A-Z][a-z]*(?= [^"]))/

/**
 * Removes the sentences of the advice that only apply to a live cluster. They name the field, at which a finding points
 * anyway, or say to delete an object, whereas a file can be edited even where a stored object cannot.
 */
const fixForFile = (advice: string, root: Link): string =>
  reportedText(advice.replace(changeEn('', root), '').replace(recreateEn(root), '').replace(stuckJobEn(root), ''))

export function describeDiagnosed({ type, chain }: DiagnosedCause): FindingText {
  const root = rootOf(chain)
  const { fix } = diagnosisPart().answerOf([asReported(root)], 'en')
  return {
    message: statementOf(root)
      .replace(ORDINARY_WORD, (word) => word.toLowerCase())
      .replace(/\.$/, ''),
    ...(fix && { fix: fixForFile(fix, root) }),
    rootCause: namedCauseOf(root),
    baselineId: type,
  }
}
