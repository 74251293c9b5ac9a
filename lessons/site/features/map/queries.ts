/** What the map asks the cluster's worker. */
import type { Cluster } from '../../session/worker/session.ts'
import type { MapObjects } from './model.ts'
import type { Topic } from './topics.ts'
import { mapObjectsOf } from './worker/objects.ts'

export const objects = ({ viewedWorld }: Cluster, topic: Topic | undefined): MapObjects =>
  mapObjectsOf(viewedWorld, topic)
