/** Registers the evaluation of invariants. */
import { registerPart } from '../../../../engine/std/part.ts'
import * as invariants from '../invariants.ts'

registerPart('invariants', invariants)
