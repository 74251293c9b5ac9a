/**
 * The library as it is built: the engine, the usual cluster with its nodes ready, and beside it the texts that `kubectl explain` prints, which
 * are read when it is first typed.
 */
import { lendDescriptions } from '../engine/api/descriptions.ts'
import {
  type Cluster,
  type ClusterOptions,
  clusterFrom,
  loadWorld,
  cluster as newCluster,
  type World,
} from '../engine/index.ts'
import { installedDescriptions } from '../scripts/generate/descriptions.ts'

/** Written down by the build: bringing it up would take every file of tests a tenth of a second. */
declare const USUAL_WORLD: string

let usual: World | undefined

/** A cluster whose nodes are ready. */
export function cluster(options: ClusterOptions = {}): Cluster {
  const { nodes = 3, ...others } = options
  if (nodes !== 3 || Object.keys(others).length > 0) return newCluster(options)
  usual ??= loadWorld(USUAL_WORLD) as World
  return clusterFrom(usual)
}

let texts: ReturnType<Parameters<typeof lendDescriptions>[0]> | undefined

lendDescriptions(() => (texts ??= installedDescriptions()))

export * from '../engine/index.ts'
