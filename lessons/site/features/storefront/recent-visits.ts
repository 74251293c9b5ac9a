/** The visits that the strip under the shop's page counts. */
import { type Millis, seconds } from '#engine/std/time.ts'
import type { ShopVisit } from '#exercises/project/visit.ts'

export const RECENT_VISITS = 30

/** Visits follow real time, so after a wait, or at a high speed, the earlier ones describe another state of the shop. */
export const RECENT_SECONDS = 30

export interface TimedVisit {
  readonly visit: ShopVisit
  /** The simulated time of the request. */
  readonly at: Millis
}

/** Oldest first. A visit from a later time than the new one has been undone or rewound. */
export function withRecentVisit(recent: readonly TimedVisit[], latest: TimedVisit): readonly TimedVisit[] {
  const kept = recent.filter(({ at }) => at <= latest.at && latest.at - at < seconds(RECENT_SECONDS))
  return [...kept, latest].slice(-RECENT_VISITS)
}

/** At normal speed, the page's clock and its timers differ by less than this. */
const CLOCK_TOLERANCE = seconds(1)

/** Whether the cluster's clock has jumped past the response, or back before the request, while the page was loading. */
export const isOutdated = ({ visit, at }: TimedVisit, now: Millis): boolean =>
  now < at - CLOCK_TOLERANCE || now > at + visit.millis + CLOCK_TOLERANCE
