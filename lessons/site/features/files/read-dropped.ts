/** Reads dropped files in a worker, which has the synchronous file reader that the rules of an import need. */
import { listFiles } from '../../features/files/list-files.ts'
import type { ChosenFiles } from '../../features/files/service.ts'
import type { Language } from '../../platform/language.ts'
import { type Remote, withWorker } from '../../platform/worker-client.ts'

export async function readDropped(
  items: readonly (FileSystemEntry | File)[],
  language: Language,
): Promise<ChosenFiles> {
  const chosen = await listFiles(items)
  return withWorker('files', ({ readChosen }: Remote<typeof import('../../features/files/service.ts')>) =>
    readChosen({ chosen, prefix: '', language }),
  )
}
