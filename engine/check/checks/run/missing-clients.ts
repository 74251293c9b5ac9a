/** Keeps an expectation from holding only because the `from` of a source selected no Pod to send its requests. */
import type { World } from '../../../cluster/world.ts'
import { hasOwn } from '../../../std/own.ts'
import { rateAt } from '../../../traffic/state.ts'
import { summarize } from '../../../traffic/statistics.ts'
import { type CheckFile, trafficQueriesOf } from '../file/check-file.ts'
import type { ExpectationMonitor } from './expectations.ts'

const sourcesWithoutClients = ({ traffic, now }: World): readonly string[] =>
  (traffic?.sources ?? [])
    .filter((state) => state.source.from !== undefined && rateAt(state, now) > 0)
    .map(({ source }) => source.name)
    .filter((name) => !hasOwn(traffic!.graph.sources, name))

const hasSent = ({ traffic, now }: World, source: string): boolean => summarize(traffic!, source, 0, now).sent > 0

const testsThroughput = ({ expect }: CheckFile, name: string): boolean =>
  expect.flatMap(trafficQueriesOf).some(({ metric, source }) => metric === 'throughput' && source === name)

/** `eventually` and `sometimes` need measured requests to hold, whereas the other forms hold for lack of a violation. */
const watchesSource = ({ expectation, openedAt }: ExpectationMonitor, name: string): boolean =>
  openedAt !== undefined &&
  expectation.is !== 'eventually' &&
  expectation.is !== 'sometimes' &&
  trafficQueriesOf(expectation).some(({ source }) => source === name)

/** A step may start the clients, so the time before the first request does not count. */
export function observeClients(check: CheckFile, monitors: readonly ExpectationMonitor[], world: World): void {
  for (const source of sourcesWithoutClients(world)) {
    const affected = monitors.filter((monitor) => !monitor.interruptedSource && watchesSource(monitor, source))
    // An expectation on `throughput` notices the missing requests by itself.
    if (affected.length === 0 || testsThroughput(check, source) || !hasSent(world, source)) continue
    for (const monitor of affected) monitor.interruptedSource = source
  }
}

/** For the end of a run without a violation. The load of a source that never sent is missing from every expectation. */
export function reportMissingClients(monitors: readonly ExpectationMonitor[], world: World): void {
  const unsent = sourcesWithoutClients(world).find((source) => !hasSent(world, source))
  for (const monitor of monitors.filter(({ isReached }) => isReached)) {
    if (unsent) monitor.unmodelled ??= { type: 'no-clients', source: unsent }
    if (monitor.interruptedSource) monitor.unmodelled ??= { type: 'lost-clients', source: monitor.interruptedSource }
  }
}
