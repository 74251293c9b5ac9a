/**
 * Keeps `eventually` from passing on a truth that is left over from before a step or a fault. If the property becomes false while the
 * cluster is still reacting, it has its `within` to become true again. As in a Check, that does not apply if a copy of the cluster from
 * before the step shows that it would have become false anyway, as when a Job ends.
 */
import type { Deployment } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { allWorkloads } from '../../conditions/functions/objects.ts'
import { newMonitor, observe } from '../../search/monitor.ts'
import type { Eventually, PropertyViolation } from '../../search/property.ts'
import { type PropertyRun, pendingViolations } from '../../search/property-run.ts'
import { firstStateWithout, type Reaction, reactionAfter, reactionTo, reactionUntil } from '../../search/reaction.ts'
import { nextDue } from '../../std/agenda.ts'
import type { Millis } from '../../std/time.ts'

/** The time in which controllers react to a new spec and to each other. */
const CONTROLLER_TIME: Millis = 250

/** In a copy of the cluster, the same thing happens at nearly the same time. */
const TOLERANCE: Millis = 1000

const hasOutdatedStatus = (world: World): boolean =>
  (allWorkloads({ world }) as readonly Deployment[]).some(
    ({ metadata, status }) => status?.observedGeneration !== metadata.generation,
  )

export interface RelapseWatch {
  /** Takes the next state, and returns whether later ones still matter. */
  readonly see: (world: World) => boolean
  /** Watches the rest of the reaction in a copy of the cluster, so that the run itself gets no longer. */
  readonly finish: (world: World) => readonly PropertyViolation[]
}

function watchProperty(
  property: Eventually,
  statesBefore: readonly World[],
  start: World,
  covered: Set<string>,
): RelapseWatch {
  const { within } = property
  const holds = (world: World): boolean => property.check(world).length === 0
  const monitor = newMonitor({ is: 'when', within }, start.now)
  let reaction: Reaction | undefined = reactionTo(start)
  let late: World | undefined
  const latest = reactionUntil(reaction.limit + within)
  const see = (world: World): boolean => {
    if (late || (!reaction && monitor.since === undefined)) return false
    const isTrue = holds(world)
    if (!isTrue) covered.add(property.eventually)
    const lastsUntil = (nextDue(world.agenda) ?? Number.POSITIVE_INFINITY) - 1
    observe(monitor, world.now, isTrue)
    if (observe(monitor, lastsUntil, isTrue, true)) late = world
    reaction &&= reactionAfter(reaction, world, lastsUntil)
    return !late
  }
  const wasLeftOver = (falseAt: Millis): boolean =>
    (falseAt <= start.now + CONTROLLER_TIME && hasOutdatedStatus(start)) ||
    statesBefore.toReversed().some((before) => !firstStateWithout(before, reactionUntil(falseAt + TOLERANCE), holds))
  const finish = (world: World): readonly PropertyViolation[] => {
    firstStateWithout(world, latest, see)
    if (!late || !wasLeftOver(monitor.since!)) return []
    return pendingViolations(property, late).map((violation) => ({ ...violation, at: monitor.since! + within }))
  }
  return { see, finish }
}

/**
 * Watches the user's properties, which have deadlines of their own.
 * @param statesBefore The state before each step and fault.
 * @param start A state after the last of them, in which the properties hold.
 */
export const watchRelapses = (
  { index, covered }: PropertyRun,
  statesBefore: readonly World[],
  start: World,
): readonly RelapseWatch[] =>
  index.eventually
    .filter(({ hasOwnDeadline }) => hasOwnDeadline && statesBefore.length > 0)
    .map((property) => watchProperty(property, statesBefore, start, covered))
