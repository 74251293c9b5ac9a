/** Runs the project's trials in a web worker of their own, so that the learner's cluster keeps running. */

import { type ShopFiles, type StageId, trialsUpTo } from '#exercises/project/stages.ts'
import { runTrials } from '#exercises/project/trials/run.ts'
import { pageEvents } from '../../platform/worker-server.ts'
import { withReplay } from './replay/derive.ts'
import type { ReplayedResult } from './replay/replay.ts'

export interface TrialEvents {
  readonly onResult: (result: ReplayedResult) => void
}

export function runStage(stage: StageId, files: ShopFiles): void {
  for (const result of runTrials(files, trialsUpTo(stage))) pageEvents<TrialEvents>().onResult(withReplay(result))
}
