/** Importing this file registers the handlers of the page's queries as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as queries from '../queries.ts'

registerPart('queries', queries)
