/**
 * Asks the call graph and the solver which requests to a Pod fail while there is no load. It changes nothing.
 *
 * An observer that only asks whether requests arrive, such as a scenario, a figure or `answers()`, adds no load. A scenario knows no
 * client, so it begins at the endpoints that kube-proxy selects at its longest delay (`slowest-proxy.ts`).
 *
 * Left out: the way from the client to the Pod's node. A modelled program has only to accept the connection, because
 * nothing says which of its paths users request.
 */

import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import { isStandIn } from '../../../node/runtime/process.ts'
import { isLoopback } from '../../../std/host.ts'
import type { TrafficCause } from '../../../traffic/graph.ts'
import { failedShareOf, type Outcome, withTimeout } from '../../../traffic/outcome.ts'
import { pathKeyFor } from '../../../traffic/paths.ts'
import { handlerResponseOf, newEvaluation } from '../../../traffic/responses.ts'
import { TRAFFIC_DEFAULTS } from '../../../traffic/settings.ts'
import type { World } from '../../world.ts'
import { addStandInHandler } from '../graph/add-handlers.ts'
import { connectionAtNode } from '../graph/arrivals.ts'
import { builtGraph, newBuilder } from '../graph/call-graph.ts'
import { destinationOfUrl } from '../graph/destination.ts'
import { currentRuleOf, expandedRecord, type Listener, listenerAt, proxyOf } from '../graph/listeners.ts'
import type { ConnectionShare } from '../routes/connection-share.ts'
import { storedPodOf } from '../routes/inputs.ts'
import type { PodPort } from './backends.ts'

export interface RequestFailure<Backend = PodPort> {
  readonly backend: Backend
  /** The key in the `paths` of the image rule. Absent if every request fails, whatever its path. */
  readonly path?: string
  readonly share: number
  /** The most frequent one. */
  readonly cause: TrafficCause
}

const connectionTo = (world: World, { uid, node, address, port }: PodPort): ConnectionShare =>
  connectionAtNode(world, { pod: uid, node, address, port }, address)

export const acceptsConnections = (world: World, backend: PodPort): boolean => !connectionTo(world, backend).failure

/** False if a Pod answers whenever it accepts a connection: none of its containers hangs, calls others or is a mesh proxy. */
export function mayFailWhileListening(world: World, node: string, uid: string): boolean {
  const stored = storedPodOf(world, node, uid)
  if (!stored) return false
  return expandedRecord(stored).runtime.containers.some(
    ({ hungUntil, standIn }) => hungUntil !== undefined || standIn?.rule?.paths || standIn?.rule?.meshProxy,
  )
}

/** The solver takes a hang for a delay until its end. Here it is a failure, however soon it ends. */
function serverFailureOf(listener: Listener): TrafficCause | undefined {
  const proxy = proxyOf(listener)
  if (proxy === 'down') return { reason: 'proxy-down', subject: workloadOf(listener.record.pod) }
  const isHung = (listener.container.hungUntil ?? proxy?.hungUntil) !== undefined
  return isHung ? { reason: 'hung', subject: workloadOf(listener.record.pod) } : undefined
}

/** Users are taken to request each of the `paths`, except those of probes. They may share `/` or a pattern with a probe. */
function userPathsOf(listener: Listener): readonly string[] {
  const { paths } = currentRuleOf(listener)
  if (!paths || !isStandIn(listener.instance)) return []
  const { containers, initContainers = [] } = listener.record.pod.spec
  const keys = Object.keys(paths)
  const probed = [...containers, ...initContainers]
    .flatMap(({ startupProbe, readinessProbe, livenessProbe }) => [startupProbe, readinessProbe, livenessProbe])
    .map((probe) => pathKeyFor(keys, probe?.httpGet?.path ?? '/'))
  return keys.filter((key) => key === '/' || key.includes('*') || !probed.includes(key))
}

const mainCauseOf = (outcome: Outcome): TrafficCause | undefined =>
  outcome.filter(({ isFailed }) => isFailed).sort((one, other) => other.share - one.share)[0]?.cause ?? undefined

interface PathRequest<Backend> {
  readonly backend: Backend
  readonly listener: Listener
  readonly path: string
}

function pathFailures<Backend>(world: World, requests: readonly PathRequest<Backend>[]): RequestFailure<Backend>[] {
  const builder = newBuilder(world)
  const handlers = requests.map(({ listener, path }) => addStandInHandler(builder, listener, 'path', path).handler!)
  const evaluation = newEvaluation({ at: world.now, graph: builtGraph(builder, {}), servers: {}, pools: {} })
  return requests.flatMap(({ backend, path }, index) => {
    const outcome = withTimeout(handlerResponseOf(evaluation, handlers[index]!).outcome, TRAFFIC_DEFAULTS.sourceTimeout)
    const cause = mainCauseOf(outcome)
    return cause ? { backend, path, share: failedShareOf(outcome), cause } : []
  })
}

/** Empty if each of the backends answers every request. With `skipsCalls`, the calls that they make are taken to succeed. */
export function requestFailuresAt<Backend extends PodPort>(
  world: World,
  backends: readonly Backend[],
  skipsCalls = false,
): readonly RequestFailure<Backend>[] {
  const failures: RequestFailure<Backend>[] = []
  const requests: PathRequest<Backend>[] = []
  for (const backend of backends) {
    const { reached, failure } = connectionTo(world, backend)
    const listener = reached && listenerAt(world, reached)
    const cause = listener ? serverFailureOf(listener) : failure
    if (cause) failures.push({ backend, share: 1, cause })
    else if (listener && !skipsCalls)
      for (const path of userPathsOf(listener)) requests.push({ backend, listener, path })
  }
  return requests.length === 0 ? failures : [...failures, ...pathFailures(world, requests)]
}

/** The port on which the backend called another container of its Pod, if that call is what failed. */
export function refusedLocalPortOf({ cause: { reason, subject, via } }: RequestFailure): number | undefined {
  if (reason !== 'refused' || via?.length !== 1) return undefined
  const { host, port } = destinationOfUrl(subject)
  return isLoopback(host) ? port : undefined
}
