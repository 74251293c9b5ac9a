/** A slow drawing shows a moment that passes at once in a cluster: something has changed, and a Service's endpoints have not followed yet. */
import type { Key } from '#engine/api/object.ts'
import type { Act } from '#engine/cluster/acts/act.ts'

/** `upcoming` are the acts that follow the drawn moment at once. Such a Service is not drawn as failing. */
export const hasOutdatedEndpoints = (service: Key, upcoming: readonly Act[] = []): boolean =>
  upcoming.some((act) => act.service === service)
