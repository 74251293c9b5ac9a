/** Importing this file registers the visits to the project's shop as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as storefront from '../../../features/storefront/live-visit.ts'

registerPart('storefront', storefront)
