/** The text of every cause of an outage. Scenarios, risks, Checks and the player all get it here. */

import { capitalize } from '../../../std/sentences.ts'
import { code, type Language, named, type Wording } from '../../text/cause-text.ts'
import { referenceOfTitle } from '../titles.ts'
import type { IncidentCause } from '../traffic/causes.ts'
import { CONTAINER_TEXTS } from './containers.ts'
import { LOAD_TEXTS } from './load.ts'
import type { AnyOutageCause, Describe, Naming, OutageText } from './outage-text.ts'
import { REDUNDANCY_TEXTS } from './redundancy.ts'
import { REPLACEMENT_TEXTS } from './replacements.ts'

const TEXTS: Readonly<Record<AnyOutageCause['type'], Describe>> = {
  ...CONTAINER_TEXTS,
  ...REDUNDANCY_TEXTS,
  ...REPLACEMENT_TEXTS,
  ...LOAD_TEXTS,
}

const textOf = (cause: AnyOutageCause, naming: Naming): OutageText => TEXTS[cause.type](cause as never, naming)

/** ``Deployment `web` `` */
export function titleCode(title: string): string {
  const reference = referenceOfTitle(title)
  return reference.name ? named(reference) : code(title)
}

/** Whole sentences, with names and fields as code. The Chinese ones have no spaces yet around Latin words. */
export function outageWordingOf(
  { cause, subject }: Pick<IncidentCause, 'cause' | 'subject'>,
  language: Language,
): Required<Wording> {
  const workload = titleCode(subject)
  const naming = { workload, who: workload, of: ` of ${workload}`, quote: code, titled: titleCode }
  const { reason, result = '', fix, chinese } = textOf(cause, naming)
  if (language === 'zh-cn') return { statement: chinese[0], fix: chinese[1] }
  return { statement: `${capitalize(reason)}${result}.`, fix }
}

/** Only a piece of YAML with braces keeps its backticks. */
const withoutMarks = (text: string): string =>
  text.replace(/`([^`]*)`/g, (marked, inner: string) => (inner.includes('{') ? marked : inner))

/** The English text for a report without markup. `Naming` explains `workload` and `who`. */
export function plainOutageText(
  cause: AnyOutageCause,
  workload: string,
  who = workload,
): Required<Omit<OutageText, 'chinese'>> {
  const of = who === workload ? ` of ${workload}` : ''
  const naming: Naming = { workload, who, of, quote: (name) => `"${name}"`, titled: (title) => title }
  const { reason, result = '', fix } = textOf(cause, naming)
  // A container often has the name of its workload.
  const clause = reason.replace(`container "${workload}"${of}`, `container "${workload}"`)
  return { reason: withoutMarks(clause).trimStart(), result: withoutMarks(result), fix: withoutMarks(fix) }
}
