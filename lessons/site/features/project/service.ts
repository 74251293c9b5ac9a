/** Runs the project's trials in a web worker of their own, so that the learner's cluster keeps running. */
import { type ShopFiles, type StageId, trialsUpTo } from '#exercises/project/stages.ts'
import { runTrials } from '#exercises/project/trials/run.ts'
import { withReplay } from './replay/derive.ts'
import type { ReplayedResult } from './replay/replay.ts'

export interface TrialsRequest {
  readonly stage: StageId
  readonly files: ShopFiles
}

export type TrialsMessage = ReplayedResult | 'finished'

export function handleTrialsRequest({ stage, files }: TrialsRequest): void {
  const post = (message: TrialsMessage): void => postMessage(message)
  for (const result of runTrials(files, trialsUpTo(stage))) post(withReplay(result))
  post('finished')
}
