/** The page's side of the generator of drills, which runs in a web worker of its own. */
import { type Remote, withWorker } from '../../platform/worker-client.ts'
import type { DrillView, GeneratorRequest } from './service.ts'

/** Resolves with undefined if the code is invalid, and rejects if the generator cannot be loaded. */
export const requestDrill = (request: GeneratorRequest): Promise<DrillView | undefined> =>
  withWorker('drills', ({ describeDrill }: Remote<typeof import('./service.ts')>) => describeDrill(request))
