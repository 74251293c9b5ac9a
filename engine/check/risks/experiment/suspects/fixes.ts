/** Turns the remedies of the catalogue into the fixes of suspects. */
import { distinctBy, unique } from '../../../../std/lists.ts'
import { joinWords } from '../../../../std/sentences.ts'
import type { Adjusted } from '../../../fixes/remedies/adjustments.ts'
import { SECOND_REPLICA_CAVEAT } from '../../../fixes/remedies/candidates.ts'
import { remediesFor } from '../../../fixes/remedies/catalogue.ts'
import type { Remedy, Target } from '../../../fixes/remedies/remedy.ts'
import type { RemedyName } from '../../../model/fix-result.ts'
import type { Workload } from '../../../model/workload.ts'
import type { CandidateFix, Subject } from '../experiment.ts'

export const remedyTargetOf = ({ index, remedySettings }: Subject, workload: Workload): Target => ({
  workload,
  index,
  settings: remedySettings,
})

export const remediesNamed = (target: Target, name: RemedyName): readonly Remedy[] =>
  remediesFor(target).filter(({ remedy }) => remedy === name)

/** The first remedy of that name for each container. */
export const mildestRemedies = (target: Target, name: RemedyName): readonly Remedy[] =>
  distinctBy(remediesNamed(target, name), ({ slot }) => slot)

/** One fix that makes all the edits, or none if `main` is empty. */
export function combinedFix(main: readonly Adjusted[], ...companions: readonly Adjusted[]): readonly CandidateFix[] {
  if (main.length === 0) return []
  const edits = [...main, ...companions]
  const caveats = unique(edits.flatMap(({ caveat, toConfirm }) => (toConfirm ? SECOND_REPLICA_CAVEAT : (caveat ?? []))))
  const summaries = edits.map(({ summary }) => summary)
  return [
    {
      summary: joinWords(summaries, 'and'),
      changes: edits.flatMap(({ changes }) => changes),
      ...(caveats.length > 0 && { caveat: caveats.join(' ') }),
    },
  ]
}

/** One fix for each edit. */
export const separateFixes = (edits: readonly Adjusted[]): readonly CandidateFix[] =>
  edits.flatMap((edit) => combinedFix([edit]))
