/** Importing this file registers the map's query for connections as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as connections from '../../../features/map/worker/connections.ts'

registerPart('map-connections', connections)
