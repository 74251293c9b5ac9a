/** Importing this file registers the code for the steps of an essay as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as steps from '../../../features/steps/queries.ts'

registerPart('steps', steps)
