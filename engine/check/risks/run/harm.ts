/** Measures and compares harm. */
import { formatDuration } from '../../../std/duration.ts'
import type { Millis } from '../../../std/time.ts'
import { isClearlyLonger } from '../../model/risks/harm-id.ts'
import { HARM_TYPES, type Harm } from '../../model/risks/risk-report.ts'
import type { TrafficResult } from '../../model/runs/run-metrics.ts'

/** The length of a total outage that fails as many requests. */
const sizeOf = ({ share = 1, duration = 0 }: Harm): Millis => share * duration

/** Sorts the worst first. */
export const byHarm = (one: Harm, other: Harm): number =>
  HARM_TYPES.indexOf(one.type) - HARM_TYPES.indexOf(other.type) || sizeOf(other) - sizeOf(one)

/** No manifest saves the requests that are on their way to a failed Pod, so it is enough to remove half of an outage. */
export function isClearlySmaller(harm: Harm | undefined, than: Harm): boolean {
  if (!harm) return true
  if (harm.type !== than.type) return byHarm(harm, than) > 0
  return harm.type === 'outage' && sizeOf(harm) <= sizeOf(than) / 2
}

export function isClearlyWorse(harm: Harm, old: Harm): boolean {
  if (harm.type !== old.type) return byHarm(harm, old) < 0
  return harm.type === 'outage' && isClearlyLonger(sizeOf(harm), sizeOf(old))
}

export function harmOfRequests({ failed, peakRate, failures, mayFail }: TrafficResult): Harm {
  const chance = mayFail && { mayFail: true as const }
  // Requests that are aborted in flight fail in no period.
  if (!failures) return { type: 'outage', share: 1, duration: Math.round((1000 * failed) / peakRate), ...chance }
  const { errorRate: share, duration, hasEnded } = failures
  return { type: hasEnded ? 'outage' : 'stuck', share, duration, ...chance }
}

/** Below this, the length of an outage depends more on a race than on the manifests. */
const BRIEF: Millis = 3000

/** Requests fail only if they lose a race, and for a moment each time. One operation may stop several Pods. */
export const isBriefRace = ({ mayFail, failures }: TrafficResult): boolean =>
  mayFail === 'race' && (!failures || failures.duration / failures.periods < BRIEF)

/** `73 % of the requests to shop fail for 1m39s` */
export function requestsEffect(harm: Harm, entryPoint: string, ending?: string): string {
  const { type, share = 1, duration = 0, mayFail } = harm
  const verb = mayFail ? 'may fail' : 'fail'
  if (type === 'outage' && duration < BRIEF) return `some requests to ${entryPoint} ${verb} for a moment`
  const percent = Math.max(1, Math.round(100 * share))
  const amount = percent >= 99 ? 'all requests' : `${percent}% of the requests`
  const length = type === 'stuck' ? 'and do not recover' : `for ${formatDuration(Math.round(duration / 1000) * 1000)}`
  return `${amount} to ${entryPoint} ${verb} ${ending ?? length}`
}
