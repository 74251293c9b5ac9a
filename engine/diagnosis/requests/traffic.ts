/**
 * Why some of the requests that the `traffic` command generates fail at this moment.
 *
 * Traffic is simulated as rates, and not as single requests. So for each source that has failures, one request is traced, which finds causes
 * such as a Service without endpoints. The causes that appear only under load, such as an overloaded server, are taken from the traffic's own
 * record.
 */

import { callersMatching } from '../../cluster/traffic/graph/arrivals.ts'
import { destinationOfUrl } from '../../cluster/traffic/graph/destination.ts'
import { publishedEntryOf } from '../../cluster/traffic/graph/entries.ts'
import { entryLocation } from '../../cluster/traffic/observer/entry.ts'
import { appendListSize, entryAt } from '../../std/append-list.ts'
import type { TrafficCause } from '../../traffic/graph.ts'
import { failedShareOf } from '../../traffic/outcome.ts'
import type { TrafficSource } from '../../traffic/settings.ts'
import { SERVER_LIMITS } from '../causes/requests/clients.ts'
import { type Chain, explainedBy, type Inquiry, type Link, withDistinctRoots } from '../model/chain.ts'
import { referenceOfTitle } from '../outages/titles.ts'
import { whyFailsInNamespace } from './absent-client.ts'
import { only, orElse, unknownIn } from './chains.ts'
import { serviceAt } from './connections.ts'
import { storedVersionOf } from './pods.ts'
import { whyFailsFromNode } from './request.ts'
import { newWalk, sendFromPod } from './responses.ts'
import { whyFailsFromWorkstation } from './workstation.ts'

/**
 * Why a request fails if it is sent by the node at which traffic enters the cluster. If no node works, or the host is not a Service, the
 * request is traced from the namespace `default` instead.
 */
export function whyFailsAtEntry(inquiry: Inquiry, url: string): readonly Chain[] {
  const { world } = inquiry
  const destination = destinationOfUrl(url)
  const entry = entryLocation(world)
  const host = serviceAt(world, 'default', destination.host)?.spec.clusterIP
  return host && entry?.kind === 'machine'
    ? whyFailsFromNode(inquiry, entry.node, 'default', { ...destination, host })
    : whyFailsInNamespace(inquiry, 'default', destination)
}

/** Traces one request from where the source sends it: a calling Pod, the workstation for a published address, or else a node. */
function singleRequestChains(inquiry: Inquiry, { url, from }: TrafficSource): readonly Chain[] {
  const { world } = inquiry
  const destination = destinationOfUrl(url)
  const [caller] = from ? callersMatching(world, from) : []
  if (caller) return sendFromPod(newWalk(inquiry), storedVersionOf(world, caller.record.pod), destination).chains
  return publishedEntryOf(world, destination.host)
    ? whyFailsFromWorkstation(inquiry, 'default', destination)
    : whyFailsAtEntry(inquiry, url)
}

/** Reports a limit of a server that the load exceeds. A single request would not show it. */
function loadChains({ reason, subject }: TrafficCause): readonly Chain[] {
  const limit = SERVER_LIMITS.find((one) => one === reason)
  return limit
    ? only({ cause: { type: 'server-cannot-keep-up', limit }, object: referenceOfTitle(subject), evidence: [] })
    : []
}

export const trafficChains = (inquiry: Inquiry): readonly Chain[] =>
  (inquiry.world.traffic?.sources ?? []).flatMap(({ source, intervals }) => {
    const count = appendListSize(intervals)
    const current = count > 0 ? entryAt(intervals, count - 1) : undefined
    const failures = current?.rate ? current.outcome.filter(({ isFailed }) => isFailed) : []
    // The command `traffic` prints the same precision.
    const percent = Number((100 * failedShareOf(failures)).toFixed(1))
    if (percent === 0) return []
    const chains = [
      ...singleRequestChains(inquiry, source),
      ...failures.flatMap(({ cause }) => (cause ? loadChains(cause) : [])),
    ]
    const symptom: Link = { cause: { type: 'traffic-fails', url: source.url, percent }, evidence: [] }
    return explainedBy(symptom, orElse(withDistinctRoots(chains), unknownIn))
  })
