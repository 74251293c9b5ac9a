/** Applies NamespaceLifecycle to bindings, evictions and token requests, which a terminating namespace rejects. */
import { isStatus } from '../../api/status.ts'
import { guard } from '../admission/namespace-lifecycle.ts'
import type { Stage } from '../exchange.ts'

export const guardDoor: Stage = (exchange) => {
  if (exchange.request.trusted) return exchange
  const found = guard({ ...exchange, old: undefined })
  return isStatus(found) ? found : exchange
}
