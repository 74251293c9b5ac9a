/** The page's side of queries.ts. */
import { queriesOf } from '../../session/cluster-worker.ts'

export const drillsQueries = queriesOf<typeof import('./queries.ts')>('drills/queries')
