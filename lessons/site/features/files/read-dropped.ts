/** Reads dropped files in a worker, which has the synchronous file reader that the rules of an import need. */

import type { Language } from '../../platform/language.ts'
import { type Remote, withWorker } from '../../platform/worker-client.ts'
import { listFiles } from './list-files.ts'
import type { ChosenFiles } from './service.ts'

export async function readDropped(
  items: readonly (FileSystemEntry | File)[],
  language: Language,
): Promise<ChosenFiles> {
  const chosen = await listFiles(items)
  return withWorker('files', ({ readChosen }: Remote<typeof import('./service.ts')>) =>
    readChosen({ chosen, prefix: '', language }),
  )
}
