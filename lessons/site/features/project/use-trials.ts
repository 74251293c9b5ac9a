/** Starts and stops a run of the trials, collects its results, and records a passed stage. */

import { useRef, useState } from 'preact/hooks'
import { type ShopFiles, type StageId, stagePageId } from '#exercises/project/stages.ts'
import { createWorker } from '../../platform/worker-client.ts'
import { saveProgress } from '../progress/progress.ts'
import type { ReplayedResult } from './replay/replay.ts'
import type { TrialsMessage, TrialsRequest } from './service.ts'
import { isForeignSession } from './shop-folder.ts'
import { saveStageFiles, storedStage } from './stored-files.ts'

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
  const worker = useRef<Worker | undefined>(undefined)
  const [run, setRun] = useState<TrialsRun | undefined>(undefined)
  const endWith = (last: TrialsRun | undefined) => {
    worker.current?.terminate()
    setRun(last)
  }
  const start = (files: ShopFiles) => {
    const results: ReplayedResult[] = []
    const finish = () => {
      const hasPassed = results.every(({ failure }) => !failure)
      if (hasPassed) recordPass(stage, files)
      endWith({ files, results, state: hasPassed ? 'passed' : 'failed' })
    }
    const add = (result: ReplayedResult) => {
      results.push(result)
      setRun({ files, results, state: 'running' })
    }
    worker.current?.terminate()
    worker.current = createWorker('project')
    worker.current.onmessage = ({ data }: MessageEvent<TrialsMessage>) => (data === 'finished' ? finish() : add(data))
    worker.current.onerror = ({ message }) => endWith({ files, results, state: 'crashed', error: message })
    worker.current.postMessage({ stage, files } satisfies TrialsRequest)
    setRun({ files, results, state: 'running' })
  }
  return { run, start, stop: () => endWith(undefined) }
}
