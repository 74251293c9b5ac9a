/** The assumptions for the parameters of a fault that the user has left out. */
import { parametersOf } from '../../../search/faults/catalogue.ts'
import type { Fault } from '../../../search/faults/definitions.ts'
import { FAULT_DEFAULTS } from '../../../search/faults/fault.ts'
import { formatDuration } from '../../../std/duration.ts'
import type { Place } from '../findings/finding.ts'
import type { Assumption } from '../objects/assumption.ts'

const MESSAGES = {
  delay: `Each request was assumed to take ${formatDuration(FAULT_DEFAULTS.delay)} longer. In a Check, set "delay".`,
  notice: `A termination handler was assumed to drain the node during a notice of ${formatDuration(FAULT_DEFAULTS.notice)}, as on Amazon EC2. In a Check, set "notice".`,
}

export function faultAssumptions(
  given: Pick<Fault, 'fault' | 'delay' | 'notice'>,
  place: Place,
): readonly Assumption[] {
  return (['delay', 'notice'] as const)
    .filter((name) => parametersOf(given.fault).includes(name) && given[name] === undefined)
    .map((name) => ({ topic: 'behavior', subject: given.fault, message: MESSAGES[name], place }))
}
