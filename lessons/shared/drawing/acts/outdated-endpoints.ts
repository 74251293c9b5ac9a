/**
 * When a Pod becomes ready, the EndpointSlice controller lists it a few milliseconds later. A drawing that plays acts slowly shows that gap
 * for a second or more, and the Service would seem to be broken. This recognizes the gap, so that the Service is not drawn as failing.
 */
import type { Key } from '#engine/api/object.ts'
import type { Act } from '#engine/cluster/acts/act.ts'

/**
 * Whether the endpoints of a Service are about to change. `upcoming` are the acts that follow the drawn moment at once, and an act has a
 * `service` if it changes that Service's endpoints.
 */
export const hasOutdatedEndpoints = (service: Key, upcoming: readonly Act[] = []): boolean =>
  upcoming.some((act) => act.service === service)
