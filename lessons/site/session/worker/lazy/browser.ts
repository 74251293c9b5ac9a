/** Importing this file registers the queries of the Browser tab as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as browser from '../../../features/browser/queries.ts'

registerPart('browser', browser)
