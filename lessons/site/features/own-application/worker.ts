/** The page's client for `service.ts`. The worker starts with the first call. */
import { workerOnDemand } from '../../platform/worker-client.ts'

export const ownWorker = workerOnDemand<typeof import('./service.ts')>('own-application')
