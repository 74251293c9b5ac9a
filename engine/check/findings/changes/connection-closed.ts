/** The rule `connection-closed`. */
import type { FailedCallCause } from '../calls/failed-call.ts'
import { describeFailedCall } from '../calls/failed-call-text.ts'
import type { Rule } from '../rule.ts'

export const connectionClosedRule: Rule<FailedCallCause> = {
  name: 'connection-closed',
  severity: 'warning',
  description: 'After a change, a workload can no longer reach an address that it is still configured to use.',
  why: 'The workload reached the address before the change. Afterwards its Pods may stay ready while their requests fail.',
  fix: 'Update the address in the same change, or keep the Service, the port or the NetworkPolicy rule that it needs.',
  requires: ['base'],
  describe({ failedCall }) {
    const { message, details, fix } = describeFailedCall(failedCall)
    const because = ['The connection works in the base, and this change closes it.', ...details]
    return { message, because, ...(fix && { fix }) }
  },
}
