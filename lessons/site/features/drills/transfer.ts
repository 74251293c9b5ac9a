/** The results of drills in the progress file. */
import { type Transfer, transferOf } from '../../platform/transfer.ts'
import { drillProgressStore, loadDrillProgress, mergeResults } from './progress.ts'

export const TRANSFERS: readonly Transfer[] = [
  transferOf(drillProgressStore, {
    field: 'drills',
    toFile: loadDrillProgress,
    merge: mergeResults,
    count: ([imported]) => imported!.results.length,
  }),
]
