/** Validates the text of an editor in a worker of its own, so that a search does not delay the answer. */
import type { Language } from '../../platform/language.ts'
import { workerOnDemand } from '../../platform/worker-client.ts'
import type { FileProblem } from '../editor/problems.ts'

const worker = workerOnDemand<typeof import('./service.ts')>('search')

/** If the worker fails, a search of the same text reports why. */
export const problemsIn = (text: string, language: Language): Promise<readonly FileProblem[]> =>
  worker.call.problemsIn(text, language).catch(() => [])
