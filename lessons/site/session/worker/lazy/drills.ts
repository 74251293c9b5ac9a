/** Importing this file registers the generator of drills as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as drills from '../drill-cluster.ts'

registerPart('drills', drills)
