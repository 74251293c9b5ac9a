/** The page's side of the generator of drills, which runs in a web worker of its own. */
import { createWorker } from '../../platform/worker-client.ts'
import type { DrillView, GeneratorRequest } from './service.ts'

/** Resolves with undefined if the code is invalid, and rejects if the generator cannot be loaded. */
export function requestDrill(request: GeneratorRequest): Promise<DrillView | undefined> {
  const worker = createWorker('drills')
  return new Promise<DrillView | undefined>((resolve, reject) => {
    worker.addEventListener('message', ({ data }: MessageEvent<{ readonly view?: DrillView }>) => resolve(data.view))
    worker.addEventListener('error', (event) => reject(new Error(event.message)))
    worker.postMessage(request)
  }).finally(() => worker.terminate())
}
