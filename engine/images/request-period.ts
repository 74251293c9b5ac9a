/** The period in which served requests are counted for the metrics server. */
import { type Millis, seconds } from '../std/time.ts'

/** Requests are counted per metrics-server scrape interval. */
export const METRICS_PERIOD: Millis = seconds(15)

export const metricsPeriodStart = (now: Millis): Millis => Math.floor(now / METRICS_PERIOD) * METRICS_PERIOD
