/** What people make through the doors of an object (a binding, an eviction, a token) is new, and nothing new begins in an ending namespace. */
import { isStatus } from '../../api/status.ts'
import { guard } from '../admission/namespace-lifecycle.ts'
import type { Stage } from '../exchange.ts'

export const guardDoor: Stage = (exchange) => {
  if (exchange.request.trusted) return exchange
  const found = guard({ ...exchange, old: undefined })
  return isStatus(found) ? found : exchange
}
