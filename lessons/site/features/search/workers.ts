/** Starts the web workers of searches, and keeps an idle one, whose code is loaded and compiled, for the next search. */
import { isFailedDownload, messageOf } from '../../platform/failures.ts'
import { startWorker } from '../../platform/worker-client.ts'
import type { OpenWorker, SearchEvents, SearchResponse, SearchWorker } from './protocol.ts'

/** The name of this file in the site has a hash, which covers the name of the worker's script, and so the whole engine. */
export const CODE_VERSION: string = import.meta.url

/** Each worker has its own copy of the engine in memory. */
const MAX_WORKERS = 4

interface ReusableWorker extends SearchWorker {
  listener: SearchEvents['respond'] | undefined
}

let spare: ReusableWorker | undefined

export const workerCount = (): number => Math.min(MAX_WORKERS, navigator.hardwareConcurrency || 1)

function startSearchWorker(): ReusableWorker {
  const respond = (response: SearchResponse): void => worker.listener?.(response)
  const { call, stop } = startWorker<typeof import('./service.ts'), SearchEvents>('search', { respond })
  const terminate = (): void => {
    worker.listener = undefined
    if (spare === worker) spare = undefined
    stop()
  }
  const fail = (error: unknown): void => {
    respond({ type: 'update', update: { type: 'crash', message: isFailedDownload(error) ? '' : messageOf(error) } })
    // After the failure of an idle worker, the next search starts another, and reports its own.
    terminate()
  }
  const worker: ReusableWorker = {
    listener: undefined,
    send: (request) => void call.handle(request).catch(fail),
    terminate,
    release() {
      spare?.terminate()
      worker.listener = undefined
      spare = worker
    },
  }
  return worker
}

/** Call it when a search becomes likely, as it downloads the checker. */
export function warmSearch(): void {
  if (spare) return
  spare = startSearchWorker()
  spare.send({ type: 'warm' })
}

export const openWorker: OpenWorker = (listener) => {
  const worker = spare ?? startSearchWorker()
  spare = undefined
  worker.listener = listener
  return worker
}
