/** The page's side of queries.ts. */
import { queriesOf } from '../../session/cluster-worker.ts'

export const invariantsQueries = queriesOf<typeof import('./queries.ts')>('invariants/queries')
