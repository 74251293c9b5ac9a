/** `kubectl label`: sets and removes labels. */
import type { TreeMap } from '../../std/tree.ts'
import { type Changes, parseLabels } from '../pairs.ts'
import { refuse, severalRefusals } from '../refusal.ts'
import { markCommand } from './marks.ts'

function deed(labels: TreeMap, { set, remove }: Changes): string | undefined {
  const isSet = Object.keys(set).some((key) => labels[key] !== set[key])
  const isRemoved = remove.some((key) => key in labels)
  if (isSet && isRemoved) return 'modified'
  if (isSet) return 'labeled'
  return isRemoved ? 'unlabeled' : undefined
}

export const labelCommand = markCommand({
  verb: 'label',
  noun: 'label',
  field: 'labels',
  exampleFile: 'pod',
  parse: parseLabels,
  taken: (labels, set) =>
    severalRefusals(
      Object.keys(set)
        .filter((key) => key in labels && labels[key] !== set[key])
        .map((key) => refuse(`'${key}' already has a value (${String(labels[key])}), and --overwrite is false`)),
    ),
  deed,
  missing: (key) => `label "${key}" not found.\n`,
})
