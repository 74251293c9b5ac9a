/** Importing this file registers the requests of the Invariants tab as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as invariants from '../../../features/invariants/queries.ts'

registerPart('invariants', invariants)
