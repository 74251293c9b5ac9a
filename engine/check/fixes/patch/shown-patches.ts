/** Turns a patch into the masked lines that reports show. */
import { formatYaml } from '../../../std/yaml/format.ts'
import { maskCredentials } from '../../load/secrets/credentials.ts'
import type { FileChange, Patch } from '../../model/applications/remedy.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import type { ShownPatch } from '../../model/results/fix-result.ts'
import { diffOf } from './diff.ts'

export function shownPatches(patch: Patch, secrets: Secrets): readonly ShownPatch[] {
  const linesOf = (text: string): readonly string[] => text.replace(/\n$/, '').split('\n')
  const diffLines = (changes: readonly FileChange[]): readonly string[] =>
    changes.flatMap((change) => linesOf(diffOf(change, secrets)))
  if (patch.type === 'files') return [{ type: 'files', lines: diffLines(patch.files) }]
  if (patch.type === 'values')
    return [
      { type: 'values', lines: maskCredentials(linesOf(secrets.mask(formatYaml(patch.values)))), chart: patch.chart },
    ]
  const { objects, reason, partialValues, templateEdits } = patch
  return [
    ...(partialValues ? shownPatches({ type: 'values', ...partialValues }, secrets) : []),
    { type: 'rendered', lines: templateEdits ?? diffLines(objects), reason: secrets.mask(reason) },
  ]
}
