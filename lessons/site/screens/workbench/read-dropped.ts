/** Reads dropped files in a worker, which has the synchronous file reader that the rules of an import need. */
import { listFiles } from '../../features/files/list-files.ts'
import type { ChosenFiles } from '../../features/files/service.ts'
import type { Language } from '../../platform/language.ts'
import { createWorker } from '../../platform/worker-client.ts'

export async function readDropped(
  items: readonly (FileSystemEntry | File)[],
  language: Language,
): Promise<ChosenFiles> {
  const chosen = await listFiles(items)
  const worker = createWorker('files')
  return new Promise<ChosenFiles>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<ChosenFiles>) => resolve(data)
    worker.onerror = reject
    worker.postMessage({ chosen, prefix: '', language })
  }).finally(() => worker.terminate())
}
