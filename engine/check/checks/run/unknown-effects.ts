/**
 * Keeps an expectation from holding after an event whose effect on the application kubefold cannot know. There are two
 * such events: a Pod is admitted without the mutation of a webhook that was down, or a server would exceed its
 * `maxConnections` with the connections that lost clients have abandoned.
 */
import type { World } from '../../../cluster/world.ts'
import { isBanOnConnections } from '../../../conditions/connections/connection-bans.ts'
import type { ClusterView } from '../../../conditions/functions/objects.ts'
import type { UnmodelledDependency } from '../../findings/checks/unmodelled.ts'
import { conditionsOf, type Expectation } from '../file/check-file.ts'
import { type AbandonedConnections, exceededLimitIn, withAbandonedConnections } from './abandoned-connections.ts'
import type { ExpectationMonitor } from './expectations.ts'
import { skippedMutationIn } from './skipped-mutations.ts'

export interface UnknownEffects {
  /** The first such event of the run. */
  readonly first?: UnmodelledDependency | undefined
  readonly abandoned?: AbandonedConnections | undefined
}

/** Takes one fact, which led from `before` to the world of `view`. */
export function observeUnknownEffects(effects: UnknownEffects, before: World, view: ClusterView): UnknownEffects {
  if (effects.first) return effects
  const { world } = view
  const skipped = before.assumedWebhooks && world.server !== before.server && skippedMutationIn(before, view)
  if (skipped) return { first: skipped }
  if (!before.traffic || !world.traffic || world.traffic.pools === before.traffic.pools) return effects
  const abandoned = withAbandonedConnections(effects.abandoned, before.traffic, world)
  return abandoned ? { abandoned, first: exceededLimitIn(world.traffic, abandoned) } : effects
}

export const testsApplication = (expectation: Expectation): boolean =>
  conditionsOf(expectation).some(
    ({ readsReady, readsStatus, view, connectionTests, trafficQueries }) =>
      readsReady || readsStatus || view === 'requests' || connectionTests.length + trafficQueries.length > 0,
  )

export const observesRequests = (expectation: Expectation): boolean =>
  conditionsOf(expectation).some(
    ({ trafficQueries, connectionTests }) => trafficQueries.length + connectionTests.length > 0,
  )

/** Unlike `testsApplication`, it includes a condition that counts Pods or reads their data. */
export const dependsOnRunningPods = (expectation: Expectation): boolean =>
  testsApplication(expectation) ||
  conditionsOf(expectation).some(({ readsCounts, view }) => readsCounts || view !== 'api')

/** Whether it could break if a Pod did not start. That breaks neither a ban on connections nor a rule on the specs of objects. */
export const dependsOnStartedPods = (expectation: Expectation): boolean =>
  !conditionsOf(expectation).every(isBanOnConnections) &&
  (testsApplication(expectation) || conditionsOf(expectation).some(({ view }) => view !== 'api'))

/** For the end of a run without a violation, because a violation stands without those effects. */
export function reportUnknownEffects(monitors: readonly ExpectationMonitor[], { first }: UnknownEffects): void {
  if (!first) return
  for (const monitor of monitors)
    if (monitor.isReached && testsApplication(monitor.expectation)) monitor.unmodelled ??= first
}
