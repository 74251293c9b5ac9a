/** Importing this file registers the editor's manifest validation as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as problems from '../../../features/editor/problems.ts'

registerPart('editor', problems)
