/** What the map asks the cluster's worker once there are acts or waits to tell. Until then, this code is not downloaded. */
import type { Cluster } from '../../session/worker/session.ts'
import type { MapScene } from './acts/model.ts'
import { nextScenes, type SceneRequest } from './acts/scenes.ts'

export const scenes = (cluster: Cluster, request: SceneRequest): readonly MapScene[] | undefined =>
  nextScenes(cluster, request)
