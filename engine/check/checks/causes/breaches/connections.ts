/**
 * Describes a violation of `answers` or `reaches`: a connection fails and should succeed, or the reverse. For example, it says "A request
 * to `http://web` is sent to `web-1`, and fails", and asks the diagnosis why. For a connection that should be blocked,
 * `open-connections.ts` finds the cause.
 */

import type { Pod, Service } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import {
  type ConnectionResults,
  type FailedConnection,
  isUrl,
  parseDestination,
} from '../../../../conditions/connections/connections.ts'
import type { OpenPath } from '../../../../conditions/connections/open-paths.ts'
import type { PossibleClient } from '../../../../conditions/connections/possible-clients.ts'
import { testSourceOf } from '../../../../conditions/connections/requests.ts'
import type { Selection } from '../../../../conditions/selection.ts'
import { type Chain, rootOf } from '../../../../diagnosis/model/chain.ts'
import { referenceTo } from '../../../../diagnosis/model/subject.ts'
import { labelsText } from '../../../../diagnosis/requests/pods.ts'
import { connectionIn, endsIn, whyDenied } from '../../../../diagnosis/requests/policies/in-cluster.ts'
import { sideEffectOfAdditions } from '../../../../diagnosis/requests/policies/side-effects.ts'
import { code, fullCode } from '../../../../diagnosis/text/cause-text.ts'
import { capitalize } from '../../../../std/sentences.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import type { ExplanationScope } from '../../explain/explain.ts'
import { serverAt, serviceOf } from '../../explain/explain-traffic.ts'
import { distinctEdits } from '../words/causes.ts'
import { type DetectedCause, reasonsOfBoth } from '../words/detected-cause.ts'
import { causeOfChain, diagnosedCause, lastingChains } from '../words/diagnosed.ts'
import type { Breach } from '../words/model.ts'
import { objectsTitled, requestCauseSentence } from '../words/requests.ts'
import { runCauseOf } from '../words/run-cause.ts'
import { kindAndName, NO_WORDS, paragraph, say, subjectFor, zh } from '../words/sentences.ts'
import { blockedProxyCause } from './blocked-proxy.ts'
import { openPathCause, peersOutside } from './open-connections.ts'

/** Names a client, which is an existing Pod, a Pod of a workload, or a Pod that a user could create. */
export function clientWords({ pod, object, newNamespaceLabels }: PossibleClient): Sentence {
  if (object === pod) return say(kindAndName(pod), kindAndName(pod))
  if (object) return say(`a Pod of ${kindAndName(object)}`, `${kindAndName(object)}的Pod`)
  const labels = labelsText(pod.metadata.labels)
  const which = labels
    ? say(`with the labels ${code(labels)}`, `带有标签${code(labels)}的`)
    : say('without labels', '没有标签的')
  const namespace = code(pod.metadata.namespace ?? 'default')
  const where = newNamespaceLabels
    ? say('another namespace', '其他命名空间')
    : say(`the namespace ${namespace}`, `命名空间${namespace}`)
  return say(`any new Pod ${which.en} in ${where.en}`, `${zh(where)}中任何${zh(which)}新Pod`)
}

/** The client, the server and the connection of the first attempt that succeeded. Undefined if no Pod made such an attempt. */
function takenPath(world: World, destination: string, { firstSuccess }: ConnectionResults): OpenPath | undefined {
  if (!firstSuccess?.pod) return undefined
  const { pod, packet } = firstSuccess
  const server = serverAt(world, packet.destination, serviceOf(world, destination, pod))
  const connection = connectionIn(world, { packet, source: pod, target: server, dialedPort: packet.destinationPort })
  return { client: { pod, object: pod }, server, connection }
}

/**
 * Asks the diagnosis why the request fails. The client is a Pod, or else a node. For a request from a node to a Service, only a plain
 * connection is diagnosed, and only causes in the Service count.
 */
function requestChains(
  world: World,
  destination: string,
  { pod: client, client: node }: FailedConnection,
  service: Service | undefined,
): readonly Chain[] {
  const { host, port } = parseDestination(destination)
  const url = isUrl(destination) ? destination : `tcp://${host}:${port}`
  if (service && !client) {
    if (isUrl(destination)) return []
    // Only a Pod can look up the name of a Service, so a node dials its address.
    const from = { resource: 'nodes', kind: 'Node', name: node }
    return lastingChains(world, { type: 'request', url: `tcp://${service.spec.clusterIP}:${port}`, from }).filter(
      (chain) => rootOf(chain).object?.kind === 'Service',
    )
  }
  return lastingChains(world, { type: 'request', url, ...(client && { from: referenceTo('pods', client) }) })
}

/**
 * Returns the cause if NetworkPolicies deny the connection, and otherwise undefined. If both the client's egress and the server's ingress
 * are denied, the fix changes both. There is no fix if the policies that it would add affect other connections too.
 */
export function denialCause(world: World, chains: readonly Chain[]): DetectedCause | undefined {
  const denials = chains.filter((chain) => chain.some(({ cause }) => cause.type === 'policy-blocks-connection'))
  const [first, second] = denials.map((chain) => causeOfChain(world, chain))
  if (!first) return undefined
  const edits = first.edits?.map((set) => distinctEdits([...set, ...(second?.edits?.[0] ?? [])]))
  const hasSideEffect = sideEffectOfAdditions(denials, () => [...endsIn(world).values()])
  return {
    ...first,
    ...reasonsOfBoth(first, second),
    edits: hasSideEffect ? [] : edits,
  }
}

function failureSentence(
  target: string,
  { pod, cause, isLookupTimeout, isDenied }: FailedConnection,
  server: Pod | undefined,
): Sentence {
  const from = pod ? say(` from ${code(pod.metadata.name)}`, `从${code(pod.metadata.name)}`) : NO_WORDS
  const name = server && code(server.metadata.name)
  const to = name ? say(` is sent to ${name}, and`, `被转发给${name}，结果`) : NO_WORDS
  return paragraph(
    say(`A request${from.en} to ${target}${to.en} fails.`, `${zh(from)}发往${target}的请求${zh(to)}失败了。`),
    cause && requestCauseSentence(cause),
    isDenied && say('Its packets are dropped on the way.', '它的数据包在途中被丢弃。'),
    isLookupTimeout && say('Its DNS lookup gets no answer.', '它的DNS查询没有得到应答。'),
  )
}

/**
 * Describes a connection that should succeed. The breach is a `shortage` if no client Pod is running. It is a `rule` if the configuration
 * alone is to blame, as with a NetworkPolicy or a wrong port. Otherwise it has the type `requests`, and the detectors look for a better
 * cause in the history of the run.
 */
function failureBreach(world: World, destination: string, results: ConnectionResults): Breach {
  const [failure] = results.failures
  const target = fullCode(destination)
  if (!failure)
    return {
      type: 'shortage',
      objects: [],
      subjects: [],
      sentence: say(
        `No client Pod is running that could reach ${target}.`,
        `没有正在运行的客户端Pod可以访问${target}。`,
      ),
    }
  const service = serviceOf(world, destination, failure.pod)
  const server = failure.address ? serverAt(world, failure.address, service) : undefined
  const sentence = failureSentence(target, failure, server)
  const subjects = [failure.pod, service, server].flatMap((object) => (object ? subjectFor(object) : []))
  const objects = [
    ...[service, server].filter((object) => object !== undefined),
    ...(failure.cause ? objectsTitled(world, [failure.cause.subject]) : []),
  ]
  const about = { sentence, subjects, objects }
  const { pod: source, denied: packet } = failure
  const dialedPort = parseDestination(destination).port
  const chains = packet
    ? whyDenied(world, { packet, source, target: serverAt(world, packet.destination, service), dialedPort })
    : requestChains(world, destination, failure, service)
  const ofProxy = isUrl(destination)
    ? blockedProxyCause(world, [testSourceOf(destination, failure.client || undefined)])
    : undefined
  const denial = ofProxy ?? denialCause(world, chains)
  if (denial) return { ...about, type: 'rule', cause: denial }
  const cause = (service && diagnosedCause(world, [service])) ?? (chains[0] && causeOfChain(world, chains[0]))
  // Whether the mistake is certainly in the configuration. No fault makes a host name or a port wrong. But a fault may have stopped a Pod,
  // or deleted all that a selector matches.
  const isWritten = cause?.object
    ? cause.object.kind === 'Service' && cause.field?.includes('ports')
    : cause && !service && !failure.cause && runCauseOf(cause).cure
  return { ...about, type: isWritten ? 'rule' : 'requests', cause, localPolicy: failure.cause?.localPolicy }
}

/**
 * Describes a connection with the wrong result.
 * @param succeeds What it does, and should not do.
 */
export function connectionBreach(
  { snapshot, celEnvironment }: ExplanationScope,
  succeeds: boolean,
  destination: string,
  clients?: Selection,
): Breach {
  const { world } = snapshot
  const { test, findOpenPaths } = celEnvironment.probes(destination, clients)
  const results = test(world)
  if (!succeeds) return failureBreach(world, destination, results)
  const path = takenPath(world, destination, results) ?? findOpenPaths?.(snapshot).paths[0]
  const who = path ? clientWords(path.client) : say('A client', '客户端')
  const objects = [path?.client.object, path?.server].filter((object) => object !== undefined)
  // The policies leave a path open, although a Pod in the client's namespace fails to connect.
  const isOnlyAllowed =
    !results.firstSuccess &&
    results.failures.some(({ pod }) => pod?.metadata.namespace === path?.client.pod.metadata.namespace)
  return {
    type: 'rule',
    sentence: isOnlyAllowed
      ? say(
          `${capitalize(who.en)} is allowed to connect to ${fullCode(destination)}, and should not be. That counts even while existing Pods fail to connect at this instant.`,
          `${zh(who)}被允许连接到${fullCode(destination)}，而这本应被禁止。即使现有的Pod此刻连接不上，这也算违反条件。`,
        )
      : say(
          `${capitalize(who.en)} can connect to ${fullCode(destination)}, and should not be able to.`,
          `${zh(who)}可以连接到${fullCode(destination)}，而这本应被禁止。`,
        ),
    objects,
    subjects: objects.map((object) => subjectFor(object)),
    cause: path && openPathCause(world, path, peersOutside(clients)),
  }
}
