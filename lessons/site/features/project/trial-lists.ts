/** Which trials a stage shows, and which it folds. An earlier trial that fails comes first, next to the verdict. */
import type { TrialResult } from '#exercises/project/result.ts'
import { type StageId, stageBefore, type TrialId, trialsUpTo } from '#exercises/project/stages.ts'

interface TrialLists {
  readonly shown: readonly TrialId[]
  readonly earlier: readonly TrialId[]
}

export function trialLists(stage: StageId, results: readonly TrialResult[]): TrialLists {
  const failed = results.filter(({ failure }) => failure).map(({ trial }) => trial)
  const earlier = trialsUpTo(stageBefore(stage)).filter((trial) => !failed.includes(trial))
  return { shown: trialsUpTo(stage).filter((trial) => !earlier.includes(trial)), earlier }
}
