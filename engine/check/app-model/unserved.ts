/** Says why the requests of a source fail although nothing is disrupted. */

import { destinationOfUrl } from '../../cluster/traffic/graph/destination.ts'
import { serviceNamed } from '../../cluster/traffic/routes/host-names.ts'
import type { World } from '../../cluster/world.ts'
import { blockedBackendOf } from '../../conditions/connections/isolated-backends.ts'
import { clusterNodes } from '../../diagnosis/lookup/cluster-state.ts'
import { referenceTo } from '../../diagnosis/model/subject.ts'
import { diagnosisPart } from '../../diagnosis/part.ts'
import { capitalize } from '../../std/sentences.ts'
import type { Millis } from '../../std/time.ts'
import type { TrafficSource } from '../../traffic/settings.ts'
import { summarize } from '../../traffic/statistics.ts'
import { failureOf } from '../checks/programs/calls/route-tests.ts'
import { causeClause } from '../findings/checks/failure-spread.ts'

/** Like the source, it sends from each node. A node does not ask the cluster DNS, so it gets the cluster IP. */
function requestFailureText(world: World, { url, from }: TrafficSource): string | undefined {
  const { host } = destinationOfUrl(url)
  const address = serviceNamed(world, 'default', host)?.service?.spec.clusterIP
  if (from !== undefined || !address || address === 'None') return undefined
  const request = (url.includes('://') ? url : `tcp://${url}`).replace(`//${host}`, `//${address}`)
  const { diagnose, answerOf, isFault } = diagnosisPart()
  for (const node of clusterNodes(world)) {
    const chain = diagnose(world, { type: 'request', url: request, from: referenceTo('nodes', node) }).find(isFault)
    if (chain) return answerOf(chain, 'en').cause.replaceAll('`', '"')
  }
  return undefined
}

/** Why a source has failed since `start`, although a single request is served. The server may have recovered by now. */
export function overloadNote(world: World, source: TrafficSource, start: Millis): string {
  const [commonest] = summarize(world.traffic!, source.name, start, world.now).causes
  const note = unservedNote(world, source, source.url, commonest?.cause)
  return `${note} Check its resources, or correct traffic and request.cpu in kubefold.yaml.`
}

/** Undefined unless NetworkPolicies drop the connections of the source's assumed proxy. */
export function blockedProxyNote(world: World, source: TrafficSource, name: string): string | undefined {
  const backend = blockedBackendOf(world, source)
  return (
    backend &&
    `Requests to ${name} fail, because ${backend.policies[0]} keeps the controller of ${backend.proxy} from ${backend.workload}, unless both run in one namespace.`
  )
}

export function unservedNote(
  world: World,
  source: TrafficSource,
  name = source.url,
  cause = failureOf(world, source),
): string {
  const reason =
    cause?.reason === 'denied' ? 'no simulated client may reach it' : 'its requests fail even without a fault'
  const explanation = cause && (requestFailureText(world, source) ?? `${capitalize(causeClause(cause))}.`)
  return [`No traffic is sent to ${name}, because ${reason}.`, explanation].filter(Boolean).join(' ')
}
