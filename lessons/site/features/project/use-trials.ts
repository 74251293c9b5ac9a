/** Starts and stops a run of the trials, collects its results, and records a passed stage. */

import { useRef, useState } from 'preact/hooks'
import { type ShopFiles, type StageId, stagePageId } from '#exercises/project/stages.ts'
import { isStopped, messageOf } from '../../platform/failures.ts'
import { startWorker, type WorkerClient } from '../../platform/worker-client.ts'
import { saveProgress } from '../progress/progress.ts'
import type { ReplayedResult } from './replay/replay.ts'
import type { TrialEvents } from './service.ts'
import { isForeignSession } from './shop-folder.ts'
import { saveStageFiles, storedStage } from './stored-files.ts'

type Service = typeof import('./service.ts')

export interface TrialsRun {
  readonly files: ShopFiles
  readonly results: readonly ReplayedResult[]
  readonly state: 'running' | 'passed' | 'failed' | 'crashed'
  readonly error?: string
}

interface Trials {
  readonly run: TrialsRun | undefined
  readonly start: (files: ShopFiles) => void
  readonly stop: () => void
}

function recordPass(stage: StageId, files: ShopFiles): void {
  saveProgress(stagePageId(stage), { done: true })
  // The next stage starts with these files, even if they needed no change.
  if (!storedStage(stage).files || isForeignSession()) saveStageFiles(stage, files)
}

export function useTrials(stage: StageId): Trials {
  const worker = useRef<WorkerClient<Service> | undefined>(undefined)
  const [run, setRun] = useState<TrialsRun | undefined>(undefined)
  const endWith = (last: TrialsRun | undefined) => {
    worker.current?.stop()
    setRun(last)
  }
  const start = (files: ShopFiles) => {
    const results: ReplayedResult[] = []
    const finish = () => {
      const hasPassed = results.every(({ failure }) => !failure)
      if (hasPassed) recordPass(stage, files)
      endWith({ files, results, state: hasPassed ? 'passed' : 'failed' })
    }
    const onResult = (result: ReplayedResult) => {
      results.push(result)
      setRun({ files, results, state: 'running' })
    }
    const fail = (error: unknown) => {
      if (!isStopped(error)) endWith({ files, results, state: 'crashed', error: messageOf(error) })
    }
    worker.current?.stop()
    worker.current = startWorker<Service, TrialEvents>('project', { onResult })
    worker.current.call.runStage(stage, files).then(finish, fail)
    setRun({ files, results, state: 'running' })
  }
  return { run, start, stop: () => endWith(undefined) }
}
