/**
 * Draws a connection that must be open or blocked, as a topic for the player (see `topic.ts`). For
 * `!reaches('app=web', 'db:5432')`, that is a client with the words "must not get through", and a link to the Service
 * `db` that says whether port 5432 is open.
 */
import type { Pod } from '../../../../api/types.generated.ts'
import type { ConnectionList } from '../../../../conditions/allowed/allow-list.ts'
import { clientAt, wrongListedConnection } from '../../../../conditions/allowed/connections.ts'
import { parseDestination } from '../../../../conditions/connections/connections.ts'
import type { End } from '../../../../conditions/connections/ends.ts'
import type { PossibleClient } from '../../../../conditions/connections/possible-clients.ts'
import { testGraphOf, testSourceOf } from '../../../../conditions/connections/requests.ts'
import { type Snapshot, visibleObjects } from '../../../../conditions/functions/objects.ts'
import { isAnswered, newContext, type Probe } from '../../../../conditions/questions.ts'
import { type Matcher, matcherFor, onlyExcludes } from '../../../../conditions/selection.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { labelsText } from '../../../../diagnosis/requests/pods.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import type { LinkState, PartState } from '../../../model/runs/run-frames.ts'
import { say, subjectFor } from '../../causes/words/sentences.ts'
import { serviceOf } from '../../explain/explain-traffic.ts'
import { untranslated } from '../properties/phrases.ts'
import { describeRoute } from './routes.ts'
import type { Topic } from './topic.ts'

type Words = Pick<PartState, 'caption' | 'title'>

/** Names a client by its workload. A Pod that does not exist, but that could be created, is named by its labels. */
function possibleClientWords({ world }: Snapshot, { pod, object, newNamespaceLabels }: PossibleClient): Words {
  if (object) {
    const { kind, key } = subjectFor(topWorkloadOf(world, object))
    return { caption: untranslated(kind), title: untranslated(key) }
  }
  const { labels, namespace = 'default' } = pod.metadata
  return {
    caption: newNamespaceLabels
      ? say('In another namespace', '其他命名空间中')
      : say(`In namespace ${namespace}`, `命名空间${namespace}中`),
    title: labelsText(labels) ? untranslated(`Pod ${labelsText(labels)}`) : say('Any Pod', '任意Pod'),
  }
}

const requirementOf = (wanted: boolean): Sentence =>
  wanted ? say('must get through', '必须能连通') : say('must not get through', '必须被阻止')

const portWords = (port: number | string, isOpen: boolean): Sentence =>
  isOpen ? say(`port ${port} is open`, `端口${port}畅通`) : say(`port ${port} is blocked`, `端口${port}被阻止`)

/**
 * The link from the client, which says why a connection fails. A `Probe` is a test of a connection, and not the
 * kubelet's.
 */
function linkOfProbe(
  { destination, test }: Probe,
  { world }: Snapshot,
  isOpen: boolean,
): Pick<LinkState, 'type' | 'text'> {
  const { port } = parseDestination(destination)
  if (isOpen) return { type: 'flowing', text: portWords(port, true) }
  const [failure] = test(world).failures
  if (!failure) return { type: 'idle', text: say('no connection', '没有连接') }
  if (failure.isLookupTimeout || failure.cause?.reason === 'dns-unavailable')
    return { type: 'blocked', text: say('no answer from DNS', 'DNS无应答') }
  if (failure.isDenied || failure.cause?.reason === 'denied') return { type: 'blocked', text: portWords(port, false) }
  return { type: 'failing', text: say(`no answer on port ${port}`, `端口${port}无响应`) }
}

/**
 * Chooses the Pod to draw as the client. While a ban is broken, it is one that gets through. Otherwise it is the first
 * that the selector matches. Undefined for a selector such as `app!=web`, for which no single Pod can stand.
 */
function clientOfProbe(
  { clients, test, findOpenPaths }: Probe,
  snapshot: Snapshot,
  breaksBan: boolean,
): PossibleClient | undefined {
  const successful = breaksBan && test(snapshot.world).firstSuccess?.pod
  if (successful) return { pod: successful, object: successful }
  const possible = breaksBan && findOpenPaths!(snapshot).paths[0]?.client
  if (possible) return possible
  const pod = visibleObjects(snapshot, 'pods').find(matcherFor(clients!) as Matcher) as Pod | undefined
  return pod && !onlyExcludes(clients!) ? { pod, object: pod } : undefined
}

/** The topic of `reaches`. `wanted` is false if the connection must be blocked. */
export const reachTopic =
  (probe: Probe, wanted: boolean): Topic =>
  ({ snapshot, wrongStatus }) => {
    const { world } = snapshot
    const { destination } = probe
    const clients = probe.clients!
    const isOpen = isAnswered(newContext(snapshot, wanted ? 'certain' : 'any-way'), probe)
    const client = clientOfProbe(probe, snapshot, isOpen && !wanted)
    const words = client
      ? possibleClientWords(snapshot, client)
      : { caption: say('Pods', 'Pod'), title: untranslated(clients.selector || clients.namespace || '*') }
    const source = testSourceOf(destination, clients.selector)
    const route = describeRoute(
      snapshot,
      testGraphOf(world, source),
      source,
      serviceOf(world, destination, client?.pod),
    )
    const id = `Client ${clients.namespace ?? ''} ${clients.selector} ${wanted}`
    const status = isOpen === wanted ? 'good' : wrongStatus
    return {
      parts: [{ id, kind: 'Client', row: 'top', ...words, text: requirementOf(wanted), status }, ...route.parts],
      links: [
        { from: id, to: route.parts[0]!.id, ...linkOfProbe(probe, snapshot, isOpen), status },
        ...route.links.map((link): LinkState => (isOpen && !wanted ? { ...link, type: 'flowing', status } : link)),
      ],
    }
  }

/**
 * The topic of `clients` and `destinations`. It draws the first connection by which the cluster differs from the list.
 */
export const listedConnectionTopic =
  (list: ConnectionList): Topic =>
  ({ snapshot, wrongStatus: status }) => {
    const wrong = wrongListedConnection(snapshot, list)
    if (typeof wrong !== 'object') return { parts: [], links: [] }
    const { source, target, isOpen, port } = wrong
    const wordsOf = (end: End): Words => {
      const client = clientAt(snapshot, end)
      return client
        ? possibleClientWords(snapshot, client)
        : { caption: say('Outside the cluster', '集群外部'), title: untranslated(end.address) }
    }
    const from = `Client ${list.direction} ${list.selection.selector}`
    const to = `Server ${list.direction} ${list.selection.selector}`
    return {
      parts: [
        { id: from, kind: 'Client', row: 'top', ...wordsOf(source), text: requirementOf(!isOpen), status },
        { id: to, kind: 'Host', row: 'middle', ...wordsOf(target) },
      ],
      links: [
        {
          from,
          to,
          type: isOpen ? 'flowing' : 'blocked',
          text: portWords(`${port.number}/${port.protocol}`, isOpen),
          status,
        },
      ],
    }
  }
