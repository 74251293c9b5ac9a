/**
 * Importing this file registers the bundled controllers as a part (a lazily loaded module). Only the replay of
 * a checker run needs them.
 */
import * as controllers from '#engine/library/check-controllers.ts'
import { registerPart } from '#engine/std/part.ts'

registerPart('controllers', controllers)
