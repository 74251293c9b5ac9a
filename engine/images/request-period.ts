/** The period in which served requests are counted for the metrics server. */
import { type Millis, seconds } from '../std/time.ts'

/** Requests are counted per metrics-server scrape interval. */
export const PERIOD: Millis = seconds(15)

export const periodOf = (now: Millis): Millis => Math.floor(now / PERIOD) * PERIOD
