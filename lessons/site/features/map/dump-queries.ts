/** What the map asks the cluster's worker about a dump. */
import type { Cluster } from '../../session/worker/session.ts'
import type { MapObjects } from './model.ts'
import { observedMapObjects } from './worker/observed.ts'

export const objects = ({ viewedWorld }: Cluster): MapObjects => observedMapObjects(viewedWorld)
