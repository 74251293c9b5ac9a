/** Importing this file registers the evaluation of invariants as a part (a lazily loaded module). */
import { registerPart } from '../../../../engine/std/part.ts'
import * as invariants from '../invariants.ts'

registerPart('invariants', invariants)
