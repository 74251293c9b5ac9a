/** The worlds that the build stores in the bundle, by the name of their placeholder. It runs as a chunk of that bundle. */
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { cluster, saveWorld } from '../../engine/index.ts'

export const storedWorlds = (): Readonly<Record<string, string>> => ({
  // The cluster in which a check with the default seed begins.
  NO_NODES_WORLD: saveWorld(presetWorld('no-nodes', 1)!),
  // The library's default cluster.
  USUAL_WORLD: saveWorld(cluster().world()),
})
