/** The page's side of queries.ts. */
import { queriesOf } from '../../session/cluster-worker.ts'

export const stepsQueries = queriesOf<typeof import('./queries.ts')>('steps/queries')
