/** Says what a `held` verdict about traffic does not show. */

import type { TrafficResult } from '../../model/runs/run-metrics.ts'
import { type CheckFile, type Expectation, trafficQueriesOf } from '../file/check-file.ts'

/**
 * Warns if requests of a source failed and only its latency is tested, because a refused request has an excellent
 * latency.
 */
export function latencyCaveat(
  { expect }: CheckFile,
  expectation: Expectation,
  results: readonly TrafficResult[] = [],
): string | undefined {
  const failing = results.filter(({ failed }) => Math.round(failed) > 0).map(({ name }) => name)
  const sourcesTestedForFailures = expect
    .flatMap(trafficQueriesOf)
    .flatMap(({ metric, source }) => (metric === 'latency' ? [] : source))
  const query = trafficQueriesOf(expectation).find(
    ({ source }) => failing.includes(source) && !sourcesTestedForFailures.includes(source),
  )
  return (
    query &&
    `but requests of "${query.source}" failed, which latency() does not show: add an expectation on errorRate()`
  )
}
