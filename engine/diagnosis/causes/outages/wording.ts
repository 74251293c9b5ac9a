/** Puts the cause of an outage into words, by giving its definition the `Naming` that fits the report. */

import { capitalize } from '../../../std/sentences.ts'
import type { IncidentCause } from '../../outages/outage.ts'
import { referenceOfTitle } from '../../outages/titles.ts'
import { code, type Language, named, type Wording } from '../../text/cause-text.ts'
import { type AnyOutageCause, definitionOf } from './catalogue.ts'
import type { EnglishWording, Naming } from './definition.ts'

/** Turns the title `Deployment default/web` into ``Deployment `web` ``. */
export function titleCode(title: string): string {
  const reference = referenceOfTitle(title)
  return reference.name ? named(reference) : code(title)
}

/** Whole sentences, with names and fields as code, for Checks and the player. The Chinese ones have no spaces yet around Latin words. */
export function outageWordingOf(
  { cause, subject }: Pick<IncidentCause, 'cause' | 'subject'>,
  language: Language,
): Required<Wording> {
  const definition = definitionOf(cause.type)
  const workload = titleCode(subject)
  const naming: Naming = { workload, who: workload, of: ` of ${workload}`, quote: code, titled: titleCode }
  if (language === 'zh-cn') return definition['zh-cn'](cause, naming)
  const { reason, result = '', fix } = definition.en(cause, naming)
  return { statement: `${capitalize(reason)}${result}.`, fix }
}

/** Removes the backticks, except around a piece of YAML with braces, such as `strategy: {type: Recreate}`. */
const withoutMarks = (text: string): string =>
  text.replace(/`([^`]*)`/g, (marked, inner: string) => (inner.includes('{') ? marked : inner))

/**
 * The English text for a report without markup.
 *
 * @param workload What the report calls the workload, such as `web`.
 * @param who The subject of the clause, if the report has just named the workload: `it`, or nothing.
 */
export function plainOutageText(cause: AnyOutageCause, workload: string, who = workload): Required<EnglishWording> {
  const of = who === workload ? ` of ${workload}` : ''
  const naming: Naming = { workload, who, of, quote: (name) => `"${name}"`, titled: (title) => title }
  const { reason, result = '', fix } = definitionOf(cause.type).en(cause, naming)
  // A container often has the name of its workload, and `container "web" of web` would say it twice.
  const clause = reason.replace(`container "${workload}"${of}`, `container "${workload}"`)
  return { reason: withoutMarks(clause).trimStart(), result: withoutMarks(result), fix: withoutMarks(fix) }
}
