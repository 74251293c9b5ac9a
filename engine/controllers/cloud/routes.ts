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
import { note, patchStatus } from '../ask.ts'
import { askCloud, giveBack, whileAtWork, wish } from './asking.ts'
import type { Job } from './job.ts'

const ROUTES = 'routes'

/** All routes are reconciled together, every ten seconds. */
const PERIOD: Millis = seconds(10)

const LOOK_LATER: Command = { do: 'lookAgain', after: PERIOD }

const rangeOf = ({ spec }: Node): string => spec?.podCIDR ?? ''

/** The slash in a CIDR would split the request path. */
const nameOf = (range: string): string => range.replace('/', '_')

const TOLD = {
  true: { status: 'False', reason: 'RouteCreated', message: 'RouteController created a route' },
  false: { status: 'True', reason: 'NoRouteCreated', message: 'RouteController failed to create a route' },
} as const

function tell(node: Node, isThere: boolean, now: Millis): readonly Command[] {
  const told = TOLD[`${isThere}`]
  const before = node.status?.conditions?.find(({ type }) => type === 'NetworkUnavailable')
  if (before?.status === told.status && before.reason === told.reason) return []
  const when = timestamp(now)
  const condition = { type: 'NetworkUnavailable', ...told, lastHeartbeatTime: when, lastTransitionTime: when }
  return [patchStatus('nodes', node, 'strategic', { status: { conditions: [condition] } })]
}

function routeTo(node: Node, otherwise: readonly Command[]): Command {
  const { name, uid } = node.metadata
  const says = `Could not create route ${uid} ${rangeOf(node)} for node ${name} after 0s: %s`
  const onRefusal = note(node, 'Warning', 'FailedToCreateRoute', says)
  return wish(ROUTES, nameOf(rangeOf(node)), { machine: name }, { batch: 0, onRefusal, otherwise })
}

function settle(view: View): readonly Command[] {
  const { code, body } = askCloud(view, ROUTES)
  if (code !== 200) return [LOOK_LATER]
  const routes = body as Sorted<string>
  const nodes = view.list<Node>('nodes').filter((node) => rangeOf(node) !== '')
  const wanted = new Set(nodes.map((node) => nameOf(rangeOf(node))))
  const missing = nodes.filter((node) => getSorted(routes, nameOf(rangeOf(node))) !== node.metadata.name)
  const otherwise = [...missing.flatMap((node) => tell(node, false, view.now)), LOOK_LATER]
  return [
    ...sortedKeys(routes).flatMap((name) => (wanted.has(name) ? [] : [giveBack(ROUTES, name)])),
    ...missing.map((node) => routeTo(node, otherwise)),
    ...nodes.flatMap((node) => tell(node, true, view.now)),
  ]
}

function reconcile(view: View): readonly Command[] {
  const early = view.now % PERIOD
  return whileAtWork(view, () => (early > 0 ? [{ do: 'lookAgain', after: PERIOD - early }] : settle(view)))
}

const isElsewhere = ({ before, after }: Change): boolean =>
  rangeOf((before ?? {}) as Node) !== rangeOf((after ?? {}) as Node)

export const routing: Job = {
  name: 'route_controller',
  watches: { nodes: (change) => (isElsewhere(change) ? [ROUTES] : []) },
  reconcile,
}
