/**
 * Builds simulated clusters whose nodes are instances of the simulated cloud provider. `settle` runs the simulation
 * until it is idle, and `act` applies a user's action, here a command line.
 */

import { newCloud } from '../../controllers/cloud/provider.ts'
import { drawForSeed } from '../../std/draw.ts'
import { minutes } from '../../std/time.ts'
import { withUninitializedTaint } from '../cloud-provider.ts'
import { act, settle } from '../run.ts'
import type { World } from '../world.ts'
import { type ClusterOptions, newCluster, nodes } from './cluster.ts'

/** A cloud cluster whose machines are about to start, without a cloud-controller-manager. */
export function bareCloudCluster({ machines = nodes(3), seed = 1, ...options }: ClusterOptions): World {
  return newCluster({
    ...options,
    seed,
    machines: machines.map(withUninitializedTaint),
    cloud: newCloud(machines, drawForSeed(seed)),
  })
}

/** A cloud cluster whose cloud-controller-manager is installed and has initialized the nodes. */
export function cloudCluster(options: ClusterOptions): World {
  const bare = bareCloudCluster(options)
  const started = settle(bare, bare.now + minutes(5))
  const line = 'kubectl apply -f add-ons/cloud-controller-manager.yaml'
  const installed = act(started, { type: 'line/entered', terminal: 'main', line })
  return settle(installed, installed.now + minutes(5))
}
