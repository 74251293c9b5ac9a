/** Tells a request that something keeps out from one that merely fails. Only the first is evidence for a ban. */

import { imageSettingsOf } from '../../cluster/configure-images.ts'
import type { World } from '../../cluster/world.ts'
import { standInOf } from '../../node/programs/program-registry.ts'
import type { TrafficCause } from '../../traffic/graph.ts'
import { type ConnectionResults, parseDestination } from './connections.ts'
import { servicesMeantBy, targetsOf } from './targets.ts'

const HAS_PATH = /^https?:\/\/[^/]+\/[^?]/

/**
 * Whether an Ingress or a Gateway turns the request away, or a modelled server such as nginx guards this path. The status of a stand-in
 * comes from an image rule, and says nothing about the manifests.
 */
export function isTurnedAway(world: World, url: string, { failures }: ConnectionResults): boolean {
  const statuses = failures.flatMap(({ cause }) => cause?.status ?? [])
  if (statuses.length === 0) return false
  const destination = parseDestination(url)
  if (servicesMeantBy(world, 'default', destination.host).length === 0) return true
  const isModelled = targetsOf(world, 'default', destination).every(({ server }) =>
    server?.spec.containers.some((container) => !standInOf(imageSettingsOf(world), server, container)),
  )
  return isModelled && HAS_PATH.test(url) && statuses.every((status) => status === 401 || status === 403)
}

/** Whether the request got to its server, which answered with an error of its own or with that of a dependency. */
export const isAnsweredWithError = ({ failures }: ConnectionResults): boolean =>
  failures.some(({ cause }) => cause && (cause.status || (cause.via?.length && cause.reason !== 'denied')))

/** The failure of a server to which a proxy has forwarded the request. */
export const backendFailureIn = ({ failures }: ConnectionResults): TrafficCause | undefined =>
  failures
    .flatMap(({ cause }) => cause ?? [])
    .find(
      ({ reason, status = 0, via }) =>
        via?.length && (status >= 500 || reason === 'no-endpoints' || reason === 'refused'),
    )
