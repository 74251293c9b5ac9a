/** `kubectl annotate`: sets and removes annotations. */

import type { TreeMap } from '../../std/tree.ts'
import { CHANGE_CAUSE } from '../flag-groups.ts'
import { type Changes, parsePairs } from '../pairs.ts'
import { isRefusal, type Refusal, refuse } from '../refusal.ts'
import { markCommand } from './marks.ts'

function parse(pairs: readonly string[]): Changes | Refusal {
  const changes = parsePairs(pairs, 'annotation', true)
  if (isRefusal(changes)) return changes
  const both = changes.remove.filter((key) => key in changes.set)
  return both.length > 0
    ? refuse(`can not both modify and remove the following annotation(s) in the same command: ${both.join(', ')}`)
    : changes
}

function taken(annotations: TreeMap, set: Changes['set']): Refusal | undefined {
  const keys = Object.keys(set).filter(
    (key) => key !== CHANGE_CAUSE && key in annotations && annotations[key] !== set[key],
  )
  const texts = keys.map((key) => `'${key}' already has a value (${String(annotations[key])})`)
  return keys.length > 0
    ? refuse(`--overwrite is false but found the following declared annotation(s): ${texts.join('; ')}`)
    : undefined
}

export const annotateCommand = markCommand({
  verb: 'annotate',
  noun: 'annotation',
  field: 'annotations',
  exampleFile: 'rsrc',
  parse,
  taken,
  deed: () => 'annotated',
  isOneStream: true,
})
