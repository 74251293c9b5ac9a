/** Writes the measured value of `errorRate`, `latency`, `throughput` or `failedRequests`. */

import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { measure } from '../../../conditions/functions/traffic.ts'
import type { TrafficQuery } from '../../../conditions/functions/traffic-queries.ts'
import { formatDuration } from '../../../std/duration.ts'

/** `0.143 (1716 of 12000 requests failed)` */
export function measurementText(snapshot: Snapshot, query: TrafficQuery): string {
  const measured = measure(snapshot, query)
  if ('reason' in measured) return 'unknown'
  const value = Number(measured.value.toPrecision(3))
  const sent = Math.round(measured.summary.sent)
  const failed = Math.round(measured.summary.failed)
  switch (query.metric) {
    case 'errorRate':
      return failed > 0 ? `${value} (${failed} of ${sent} requests failed)` : String(value)
    case 'latency':
      return formatDuration(value)
    case 'throughput':
      return `${value} (${sent - failed} of ${sent} requests were served)`
    case 'failedRequests':
      return `${measured.value} (of ${Math.max(sent, measured.value)} requests)`
  }
}
