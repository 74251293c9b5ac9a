/** The page's side of queries.ts. */
import { queriesOf } from '../../session/cluster-worker.ts'

export const browserQueries = queriesOf<typeof import('./queries.ts')>('browser/queries')
