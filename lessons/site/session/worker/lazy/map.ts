/** Importing this file registers the map's query for objects as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as objects from '../../../features/map/worker/objects.ts'

registerPart('map', objects)
