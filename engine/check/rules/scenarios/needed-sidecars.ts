/** Infers which other containers of its Pod a server needs, from the addresses of localhost in its variables and arguments. */

import { proxyBackendsOf } from '../../../cluster/traffic/observer/backends.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { containerForPort, likelyPortsOf } from '../../../diagnosis/outages/containers.ts'
import type { DeployedCluster } from '../../deploy/cluster/deploy.ts'
import { receivedContainerOf } from '../../deploy/container/received-container.ts'
import type { Route } from '../../deploy/monitor/routes.ts'
import type { DeployedWorkload } from '../../deploy/monitor/workload.ts'
import { calledLoopbackPortsOf } from '../lints/containers/loopback-addresses.ts'

/** An image rule with `paths` states the calls, so nothing is inferred for it. A native sidecar stops last, and does not count. */
export function withNeededSidecars(
  { images, setup }: DeployedCluster,
  world: World,
  workload: DeployedWorkload,
  route: Route,
): Route {
  if (workload.spec.containers.length < 2) return route
  const [backend] = proxyBackendsOf(storeOf(world), route)
  const server = containerForPort({ workload, images }, backend?.port)
  if (server.rule?.paths) return route
  const called = calledLoopbackPortsOf(receivedContainerOf(workload, server, [setup.input]))
  const neededSidecars = workload.spec.containers
    .filter((one) => one.name !== server.container.name && likelyPortsOf(one).some((port) => called.includes(port)))
    .map(({ name }) => name)
  return neededSidecars.length > 0 ? { ...route, neededSidecars } : route
}
