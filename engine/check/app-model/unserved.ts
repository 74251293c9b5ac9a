/**
 * Writes the notes that tell the user why kubefold sends no traffic to one of an application's URLs.
 *
 * `kubefold risks` sends requests to an application, and counts those that fail during a fault. That shows nothing if they fail without
 * any fault too, for example because the `targetPort` of the Service is wrong. Such a source of traffic is left out, and the report says
 * "No traffic is sent to web, because its requests fail even without a fault", followed by the cause.
 */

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

/**
 * Asks the diagnosis why a request to a Service fails. Undefined if it finds no fault, if the URL names no Service with a cluster IP, or
 * if the source has a client of its own (`from`).
 *
 * The other sources send their requests from every node, so this tries each node too. A node does not use the cluster's DNS, so the name
 * of the Service is replaced with its cluster IP.
 */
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

/**
 * The note for a source whose single requests succeed, but which has failed at its full rate since `start`. The cause comes from the
 * statistics of that period, because the server may have recovered by now.
 */
export function overloadNote(world: World, source: TrafficSource, start: Millis): string {
  const [commonest] = summarize(world.traffic!, source.name, start, world.now).causes
  const note = unservedNote(world, source, source.url, commonest?.cause)
  return `${note} Check its resources, or correct traffic and request.cpu in kubefold.yaml.`
}

/**
 * The note for a source whose requests pass through the controller of an Ingress or a route, if a NetworkPolicy keeps that controller
 * from reaching the Pods. Otherwise undefined.
 */
export function blockedProxyNote(world: World, source: TrafficSource, name: string): string | undefined {
  const backend = blockedBackendOf(world, source)
  return (
    backend &&
    `Requests to ${name} fail, because ${backend.policies[0]} keeps the controller of ${backend.proxy} from ${backend.workload}, unless both run in one namespace.`
  )
}

/**
 * The note for a source whose requests fail without any fault.
 * @param name What the note calls the destination.
 * @param cause Why they fail. By default, that is found by trying a request now.
 */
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
