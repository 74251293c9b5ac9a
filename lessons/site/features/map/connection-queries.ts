/** What the wires of the map ask the cluster's worker. */

import { withoutInternet } from '#engine/cluster/internet.ts'
import type { Cluster } from '../../session/worker/session.ts'
import type { MapConnections } from './model.ts'
import type { Topic } from './topics.ts'
import { mapConnectionsOf } from './worker/connections.ts'

/** It has a file of its own, because it needs the code of the network. */
export const connections = ({ viewedWorld }: Cluster, topic: Topic | undefined): MapConnections =>
  mapConnectionsOf(withoutInternet(viewedWorld), topic)
