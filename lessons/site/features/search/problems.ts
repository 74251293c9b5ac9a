/** Validates the text of an editor in a worker of its own, so that a search does not delay the answer. */
import type { FileProblem } from '../editor/problems.ts'
import type { SearchResponse, SearchWorker } from './protocol.ts'
import { openNewWorker } from './workers.ts'

let worker: SearchWorker | undefined

/** The worker answers in order. */
const waiting: ((problems: readonly FileProblem[]) => void)[] = []

function onResponse(response: SearchResponse): void {
  if (response.type === 'problems') {
    waiting.shift()?.(response.problems)
    return
  }
  // The worker has failed. A search of the same text reports why.
  worker?.terminate()
  worker = undefined
  for (const resolve of waiting.splice(0)) resolve([])
}

export const problemsIn = (text: string): Promise<readonly FileProblem[]> =>
  new Promise((resolve) => {
    waiting.push(resolve)
    worker ??= openNewWorker(onResponse)
    worker.send({ type: 'validate', text })
  })
