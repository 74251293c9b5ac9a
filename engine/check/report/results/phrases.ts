/** Short phrases that the reports of the command and the terminal of the course share. */
import type { Assumption } from '../../model/objects/assumption.ts'
import { ASSUMPTION_CLAUSES, type AssumedSubjects } from './rests-on.ts'

/**
 * As many items as fit in about `width` characters, and at least one: `web, db and 12 more`. If an item may stand for several things,
 * `countRest` says how many things remain after the items that are shown.
 */
export function shortList(
  items: readonly string[],
  width: number,
  countRest = (shown: number): number => items.length - shown,
): string {
  let length = 0
  const shown = items.filter((item, index) => (length += item.length + 2) <= width || index === 0)
  const rest = shown.length < items.length ? ` and ${countRest(shown.length)} more` : ''
  return shown.join(', ') + rest
}

export const onOneLine = (text: string): string => text.replace(/\s*\n\s*/g, ' ')

export const assumptionText = ({ subject, message }: Assumption): string => `Assumed: ${subject}: ${message}`

/** One line, or none: `What passed rests on this: your images work like their stand-ins (acme/web:1); your nodes are like the simulated ones (3 nodes).` */
export function restsOnLines(assumed: readonly AssumedSubjects[]): readonly string[] {
  const parts = assumed.map(({ topic, subjects }) => `${ASSUMPTION_CLAUSES[topic]} (${shortList(subjects, 40)})`)
  return parts.length > 0 ? [`What passed rests on this: ${parts.join('; ')}.`] : []
}
