/** The page's side of queries.ts. */
import { queriesOf } from '../../session/cluster-worker.ts'

export const tasksQueries = queriesOf<typeof import('./queries.ts')>('tasks/queries')
