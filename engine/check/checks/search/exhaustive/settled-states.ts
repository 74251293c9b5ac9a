/**
 * Reduction: further faults are explored once from a settled state, however many cases lead to it.
 *
 * A state is settled if every Pod is ready or finished, and nothing changes until the next step or the end of the run.
 * Its fingerprint leaves out names and timestamps. It has the objects, the placement and restart counts of the Pods,
 * the images on the nodes, what controllers remember, the pending timers, the monitors and the time of the next step,
 * so two runs with the same fingerprint have the same futures.
 *
 * A run does not end at an unsettled state that an earlier run has had, as it would in TLC. Such states look alike far more often than
 * they are equal, because they differ in timestamps that Kubernetes reads, such as the start of a container or the renewal of a Lease. In
 * the benchmark `exhaustive-one`, a quarter of the facts follow a state with the Pods, timers and monitors of an earlier one, but fewer than
 * 2 % follow a state that is equal apart from its resource versions. That is less than the comparisons would cost.
 */
import { isDeleting, type KubeObject } from '../../../../api/object.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { isPodActive, isPodReady } from '../../../../kinds/core/pod/pod-state.ts'
import { upcoming } from '../../../../std/agenda.ts'
import { memoize } from '../../../../std/cache.ts'
import { sha1 } from '../../../../std/digests.ts'
import { sortedEntries, sortedKeys } from '../../../../std/sorted.ts'
import type { Millis } from '../../../../std/time.ts'
import type { CheckFile } from '../../file/check-file.ts'
import { readsIdentities } from './identities.ts'
import { hasSharedModels } from './independence.ts'
import { mayReadOwnState } from './programs.ts'
import type { Symmetry } from './symmetry.ts'
import { DERIVED_RESOURCES, type Instant, type Trace } from './trace.ts'

export interface SettledPeriod {
  readonly fingerprint: string
  readonly from: Millis
  /** The time of the next step. It is not part of the period. */
  readonly until: Millis
}

const VOLATILE_FIELDS = /^(uid|resourceVersion|managedFields|creationTimestamp|last\w*Time|lastUpdateTime)$/

const digestOfObject = memoize(
  (object: KubeObject) =>
    sha1(JSON.stringify(object, (field, value: unknown) => (VOLATILE_FIELDS.test(field) ? undefined : value))),
  5000,
)

function objectsText({ server: { store } }: World): string {
  const resources = sortedKeys(store.collections).filter(
    (one) => ![...DERIVED_RESOURCES, 'pods', 'nodes'].includes(one),
  )
  return resources.flatMap((resource) => listObjects(store, resource).map(digestOfObject)).join()
}

/**
 * The saved state of these controllers says only when Pods and Nodes last changed, so the fingerprint leaves it out.
 */
const TIMESTAMP_KEEPERS = ['endpoint-controller', 'endpointslice-controller', 'node-lifecycle-controller']

const controllersText = ({ controllers }: World): string =>
  JSON.stringify(
    sortedEntries(controllers).map(([name, { savedStates, retryAt }]) => [
      TIMESTAMP_KEEPERS.includes(name) ? [] : sortedEntries(savedStates),
      retryAt && sortedEntries(retryAt),
    ]),
  )

/** A ready Pod's periodic work, and the progress deadline of a Deployment whose Pods are all ready, change nothing. */
const timersText = ({ agenda }: World): string =>
  JSON.stringify(
    upcoming(agenda).filter(
      ([, fact]) =>
        fact.type !== 'pod/syncDue' &&
        fact.type !== 'probe/due' &&
        !(fact.type === 'key/due' && fact.client === 'deployment-controller' && !fact.isRetry),
    ),
  )

const imagesText = ({ machines }: World): string =>
  sortedEntries(machines)
    .map(([, { images }]) => sortedKeys(images).join())
    .sort()
    .join('\n')

/**
 * The Pods in the order of their age, without the timestamps. A later step can make a ReplicaSet remove its youngest
 * Pods first.
 */
const agesText = (instant: Instant, symmetry: Symmetry): string =>
  [...instant.pods]
    .map(([key, { pod }]) => `${pod.metadata.creationTimestamp} ${symmetry.classOf(instant, key)}`)
    .sort()
    .map((line) => line.slice(line.indexOf(' ')))
    .join('\n')

const isAtRest = ({ pods, world }: Instant): boolean =>
  [...pods.values()].every(({ pod }) => !isDeleting(pod) && (isPodReady(pod) || !isPodActive(pod))) &&
  listObjects(storeOf(world), 'deployments.apps').every(({ status }) => !status?.unavailableReplicas)

/** Files and the memory of programs are not in the fingerprint, and a command or a probe could read them. */
const mayReadContainers = ({ steps }: CheckFile, { pods }: Instant): boolean =>
  steps.some((step) => 'run' in step && /\b(exec|cp|logs|run|debug|ssh|curl|wget)\b/.test(step.run)) ||
  [...pods.values()].some(({ pod }) => mayReadOwnState(pod))

function fingerprintOf(trace: Trace, symmetry: Symmetry, instant: Instant, until: Millis): string {
  const { world, monitors } = instant
  const ages = Number.isFinite(until) ? agesText(instant, symmetry) : ''
  const ofRun = JSON.stringify([trace.of.startups, until, trace.run.waitingTime, monitors, world.faults])
  const ofCluster = [objectsText(world), controllersText(world), timersText(world), imagesText(world)]
  return sha1([ofRun, ...ofCluster, symmetry.placementOf(instant), ages].join('\n'))
}

/** The settled periods of a trace, as far as they lie between `earliest` and `latest`. */
export function settledPeriodsOf(
  trace: Trace,
  symmetry: Symmetry,
  earliest: Millis,
  latest: Millis,
): readonly SettledPeriod[] {
  const { check, world } = trace.run
  if (hasSharedModels(check, world) || readsIdentities(check)) return []
  // While nothing else changes, what a monitor does follows from its state in the fingerprint.
  const changing = trace.instants.filter(
    ({ changes }, index) => index === 0 || changes.some(({ type }) => type !== 'activity' && type !== 'monitor'),
  )
  return changing.flatMap((start, index) => {
    const next = changing[index + 1]
    const from = Math.max(start.at, earliest)
    const until = next?.at ?? Number.POSITIVE_INFINITY
    if (from >= until || from > latest || (next && !next.changes.some(({ type }) => type === 'step'))) return []
    const instant = trace.instants.findLast(({ at }) => at <= from)!
    if (!isAtRest(instant) || mayReadContainers(check, instant)) return []
    return [{ fingerprint: fingerprintOf(trace, symmetry, instant, until), from, until }]
  })
}

/** For each fingerprint, the earliest time from which further faults are explored. */
export type SeenStates = Map<string, Millis>

/** Returns the periods that are explored already, and adds the others to `seen`. */
export function takeSeenPeriods(seen: SeenStates, periods: readonly SettledPeriod[]): readonly SettledPeriod[] {
  const explored = periods.filter(
    ({ fingerprint, from }) => (seen.get(fingerprint) ?? Number.POSITIVE_INFINITY) <= from,
  )
  for (const period of periods) if (!explored.includes(period)) seen.set(period.fingerprint, period.from)
  return explored
}
