/**
 * The page's client for the web worker that validates and runs Checks. Stopping a run terminates the worker, and the
 * next request starts a new one.
 */

import type { CheckerRequest, CheckerResponse, CheckerTask, ShownResult } from '../worker/checker.ts'
import { createWorker } from '../worker/create-worker.ts'
import type { FileProblem } from '../worker/problems.ts'

type Listener = (response: CheckerResponse) => void

let worker: Worker | undefined
let nextId = 1
const listeners = new Map<number, Listener>()

function start(): Worker {
  const started = createWorker('checker')
  started.onmessage = ({ data }: MessageEvent<CheckerResponse>) => listeners.get(data.id)?.(data)
  return started
}

function send(task: CheckerTask, listener: Listener): void {
  worker ??= start()
  const id = nextId++
  listeners.set(id, (response) => {
    if (!('done' in response)) listeners.delete(id)
    listener(response)
  })
  worker.postMessage({ id, ...task } satisfies CheckerRequest)
}

export const problemsIn = (text: string): Promise<readonly FileProblem[]> =>
  new Promise((resolve) => send({ validate: text }, (response) => 'problems' in response && resolve(response.problems)))

interface Callbacks {
  readonly onRun: (done: number, runs: number) => void
  readonly onEnd: (results: readonly ShownResult[]) => void
}

export const runChecks = (text: string, { onRun, onEnd }: Callbacks): void =>
  send({ run: text }, (response) => {
    if ('done' in response) onRun(response.done, response.runs)
    if ('results' in response) onEnd(response.results)
  })

export function stopChecks(): void {
  worker?.terminate()
  worker = undefined
  listeners.clear()
}
