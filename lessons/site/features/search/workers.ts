/** Starts the web workers of searches, and keeps an idle one, whose code is loaded and compiled, for the next search. */
import { createWorker } from '../../platform/worker-client.ts'
import type { OpenWorker, SearchRequest, SearchResponse } from './protocol.ts'

/** The name of this file in the site has a hash, which covers the name of the worker's script, and so the whole engine. */
export const CODE_VERSION: string = import.meta.url

/** Each worker has its own copy of the engine in memory. */
const MAX_WORKERS = 4

let spare: Worker | undefined

export const workerCount = (): number => Math.min(MAX_WORKERS, navigator.hardwareConcurrency || 1)

function keepAsSpare(worker: Worker): void {
  spare?.terminate()
  spare = worker
  // An idle worker sends nothing but a failure. The next search starts another, and reports its own.
  const discard = (): void => {
    worker.terminate()
    if (spare === worker) spare = undefined
  }
  worker.onerror = discard
  worker.onmessage = discard
}

/** Call it when a search becomes likely, as it downloads the checker. */
export function warmSearch(): void {
  if (spare) return
  const worker = createWorker('search')
  keepAsSpare(worker)
  worker.postMessage({ type: 'warm' } satisfies SearchRequest)
}

function connect(worker: Worker, listener: Parameters<OpenWorker>[0]): ReturnType<OpenWorker> {
  worker.onmessage = ({ data }: MessageEvent<SearchResponse>) => listener(data)
  worker.onerror = ({ message = '' }) => listener({ type: 'update', update: { type: 'crash', message } })
  return {
    send: (request) => worker.postMessage(request),
    release: () => keepAsSpare(worker),
    terminate() {
      worker.onmessage = null
      worker.onerror = null
      worker.terminate()
    },
  }
}

export const openNewWorker: OpenWorker = (listener) => connect(createWorker('search'), listener)

export const openWorker: OpenWorker = (listener) => {
  const idle = spare
  spare = undefined
  return idle ? connect(idle, listener) : openNewWorker(listener)
}
