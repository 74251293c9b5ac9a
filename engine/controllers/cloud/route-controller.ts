/**
 * The route controller creates a cloud route for each node's Pod CIDR and updates the node's NetworkUnavailable
 * condition.
 *
 * Upstream: staging/src/k8s.io/cloud-provider/controllers/route
 * Left out: dual-stack nodes. The routes do not affect traffic, which Flannel carries.
 */
import type { Node } from '../../api/types.generated.ts'
import type { Change, Command, View } from '../../client/controller.ts'
import { getSorted, type Sorted, sortedKeys } from '../../std/sorted.ts'
import { type Millis, seconds, timestamp } from '../../std/time.ts'
import { eventSpec, patchStatus } from '../requests.ts'
import type { CloudController } from './cloud-controller.ts'
import { deleteInCloud, getFromCloud, putInCloud, whenRunning } from './provider-client.ts'

const ROUTES = 'routes'

/** All routes are reconciled together, every ten seconds. */
const PERIOD: Millis = seconds(10)

const REQUEUE_LATER: Command = { kind: 'requeueAfter', after: PERIOD }

const podCidrOf = ({ spec }: Node): string => spec?.podCIDR ?? ''

/** The slash in a CIDR would split the request path. */
const routeName = (cidr: string): string => cidr.replace('/', '_')

const CONDITIONS = {
  true: { status: 'False', reason: 'RouteCreated', message: 'RouteController created a route' },
  false: { status: 'True', reason: 'NoRouteCreated', message: 'RouteController failed to create a route' },
} as const

function updateNetworkingCondition(node: Node, hasRoute: boolean, now: Millis): readonly Command[] {
  const desired = CONDITIONS[`${hasRoute}`]
  const before = node.status?.conditions?.find(({ type }) => type === 'NetworkUnavailable')
  if (before?.status === desired.status && before.reason === desired.reason) return []
  const when = timestamp(now)
  const condition = { type: 'NetworkUnavailable', ...desired, lastHeartbeatTime: when, lastTransitionTime: when }
  return [patchStatus('nodes', node, 'strategic', { status: { conditions: [condition] } })]
}

function createRoute(node: Node, fallback: readonly Command[]): Command {
  const { name, uid } = node.metadata
  const message = `Could not create route ${uid} ${podCidrOf(node)} for node ${name} after 0s: %s`
  const onError = eventSpec(node, 'Warning', 'FailedToCreateRoute', message)
  return putInCloud(ROUTES, routeName(podCidrOf(node)), { machine: name }, { batch: 0, onError, fallback })
}

function syncRoutes(view: View): readonly Command[] {
  const { code, body } = getFromCloud(view, ROUTES)
  if (code !== 200) return [REQUEUE_LATER]
  const routes = body as Sorted<string>
  const nodes = view.list<Node>('nodes').filter((node) => podCidrOf(node) !== '')
  const desiredRoutes = new Set(nodes.map((node) => routeName(podCidrOf(node))))
  const missing = nodes.filter((node) => getSorted(routes, routeName(podCidrOf(node))) !== node.metadata.name)
  const fallback = [...missing.flatMap((node) => updateNetworkingCondition(node, false, view.now)), REQUEUE_LATER]
  return [
    ...sortedKeys(routes).flatMap((name) => (desiredRoutes.has(name) ? [] : [deleteInCloud(ROUTES, name)])),
    ...missing.map((node) => createRoute(node, fallback)),
    ...nodes.flatMap((node) => updateNetworkingCondition(node, true, view.now)),
  ]
}

function reconcile(view: View): readonly Command[] {
  const sinceTick = view.now % PERIOD
  return whenRunning(view, () =>
    sinceTick > 0 ? [{ kind: 'requeueAfter', after: PERIOD - sinceTick }] : syncRoutes(view),
  )
}

const hasCidrChanged = ({ before, after }: Change): boolean =>
  podCidrOf((before ?? {}) as Node) !== podCidrOf((after ?? {}) as Node)

export const routeController: CloudController = {
  name: 'route_controller',
  watches: { nodes: (change) => (hasCidrChanged(change) ? [ROUTES] : []) },
  reconcile,
}
