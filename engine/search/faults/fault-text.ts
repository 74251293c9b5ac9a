/** Describes an injected fault in a timeline. */
import { formatDuration } from '../../std/duration.ts'
import type { Millis } from '../../std/time.ts'
import { type Fault, parametersOf } from './catalogue.ts'
import { ALL_REGISTRIES, FAULT_DEFAULTS } from './fault.ts'
import { hasDuration } from './kinds.ts'

export function faultTargetText({ fault, target, container }: Fault): string {
  if (fault === 'RegistryOutage' && target === ALL_REGISTRIES) return 'all registries'
  return container === undefined ? target : `container "${container}" of ${target}`
}

function timingText(given: Fault, timeText: (time: Millis) => string): string {
  const { fault, duration, delay = FAULT_DEFAULTS.delay, notice = FAULT_DEFAULTS.notice } = given
  const parameters = parametersOf(fault)
  if (parameters.includes('notice'))
    return ` with ${notice > 0 ? timeText(notice) : 'no'} notice, replaced ${timeText(duration)} later`
  if (parameters.includes('delay')) return ` by ${formatDuration(delay)} for ${timeText(duration)}`
  return hasDuration(fault) ? ` for ${timeText(duration)}` : ''
}

/** All but the name of the fault: `default/db-0 for 1m (1 of the 3 with app=db)`. */
export function faultDetailsText(fault: Fault, timeText: (time: Millis) => string = formatDuration): string {
  const { firstOf } = fault
  const choice = firstOf ? ` (1 of the ${firstOf.count} with ${firstOf.selector})` : ''
  return `${faultTargetText(fault)}${timingText(fault, timeText)}${choice}`
}
