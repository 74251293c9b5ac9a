/** Words the root of a diagnosis as a finding. The sentences are those of `why`, with the punctuation of a report. */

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
  /** That of the chain's root. */
  readonly type: Cause['type']
  readonly chain: Chain
}

export const diagnosedBy = (chain: Chain): DiagnosedCause => ({ type: rootOf(chain).cause.type, chain })

export const namedCauseOf = ({ cause, object, field }: Link): NamedCause =>
  namedCause(cause.type, object && titleOfReference(object), field)

/** A name stands in quotes. A text that was cut is left out, because masking would not recognise the first half of a secret. */
function reportedCode(span: string, code: string): string {
  if (code.endsWith('…')) return '`…`'
  if (/^(?:\d+|"[^"]*")$/.test(code)) return code
  return /[\s"]/.test(code) ? span : `"${code}"`
}

const reportedText = (text: string): string => text.replace(/`([^`]*)`/g, reportedCode)

/** A report has the end of the log in lines of its own, and shows no part of an address that is in a Secret. */
function asReported(link: Link): Link {
  const { cause, object } = link
  if ('logLine' in cause) return { ...link, cause: { ...cause, logLine: undefined } }
  return 'host' in cause && object?.kind === 'Secret' ? { ...link, cause: { ...cause, host: MASK } } : link
}

export const statementOf = (link: Link): string =>
  reportedText(diagnosisPart().answerOf([asReported(link)], 'en').cause)

/** A first word that is not a kind, as in `Role "api"`, or another proper name. */
const ORDINARY_WORD = /^(?!Pod|Kubernetes)(?:Container|[A-Z][a-z]*(?= [^"]))/

/** A finding points at its field, and a file can be edited even where a stored object cannot. */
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
