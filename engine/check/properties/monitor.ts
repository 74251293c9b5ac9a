/** Runs a world while checking properties against the changes of each fact. */

import type { KubeObject } from '../../api/object.ts'
import type { Fact } from '../../cluster/fact.ts'
import { act, stepWithFact } from '../../cluster/run.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { type LoggedChange, objectChangesSince } from '../../etcd/store.ts'
import { nextDue } from '../../std/agenda.ts'
import type { Millis } from '../../std/time.ts'
import { firedFaults } from './fired-faults.ts'
import {
  type Always,
  descriptionOfProperty,
  nameOfObject,
  type Property,
  type PropertyIndex,
  type PropertyViolation,
  type ResourceProperties,
  type Violation,
} from './property.ts'

export interface MonitoredRun {
  readonly world: World
  readonly broken: readonly PropertyViolation[]
  /** The descriptions of the properties that were exercised or reached, and the names of the faults that fired. */
  readonly seen: ReadonlySet<string>
  readonly facts: number
}

export const startMonitoring = (world: World): MonitoredRun => ({ world, broken: [], seen: new Set(), facts: 0 })

const violationOf = (property: Property, violation: Violation, at: Millis): PropertyViolation => ({
  ...violation,
  sentence: descriptionOfProperty(property),
  because: property.because,
  at,
})

const violationInChange = (
  { key, before, after }: LoggedChange,
  property: Property,
  message: string,
  { now }: World,
): PropertyViolation =>
  violationOf(property, { object: nameOfObject((after ?? before)!.kind, key), says: message }, now)

const isTouched = ({ predicates }: Always, before: KubeObject | undefined, after: KubeObject): boolean =>
  !predicates || !before || predicates(before) !== predicates(after)

function checkChange(
  properties: ResourceProperties,
  change: LoggedChange,
  world: World,
  fact: Fact,
  found: PropertyViolation[],
): void {
  const { before, after } = change
  if (after)
    for (const property of properties.always) {
      const message = isTouched(property, before, after) ? property.broken(after, world) : undefined
      if (message !== undefined) found.push(violationInChange(change, property, message, world))
    }
  for (const property of properties.eachStep) {
    const message = property.broken(change, world, fact)
    if (message !== undefined) found.push(violationInChange(change, property, message, world))
  }
}

/** The descriptions of the properties that this write is the first to exercise or reach. */
function newlyCovered(
  properties: ResourceProperties,
  change: LoggedChange,
  { world, seen }: Pick<MonitoredRun, 'world' | 'seen'>,
  fact: Fact,
): readonly string[] {
  const { before, after } = change
  const covered: string[] = []
  if (after)
    for (const property of properties.always)
      if (!seen.has(property.always) && isTouched(property, before, after))
        if (property.exercised?.(after, world) ?? true) covered.push(property.always)
  for (const { eachStep, exercised } of properties.eachStep)
    if (!seen.has(eachStep) && (exercised?.(change, world, fact) ?? true)) covered.push(eachStep)
  for (const { eventually, exercised } of properties.eventually)
    if (!seen.has(eventually) && exercised?.(change, world)) covered.push(eventually)
  for (const property of properties.sometimes)
    if (!seen.has(property.sometimes) && property.seen(change, world)) covered.push(property.sometimes)
  return covered
}

const withSeen = (seen: ReadonlySet<string>, names: readonly string[]): ReadonlySet<string> =>
  names.every((name) => seen.has(name)) ? seen : new Set([...seen, ...names])

/** A property that was false had something to judge, whatever its `exercised` says. */
export const withExercised = (monitored: MonitoredRun, violations: readonly PropertyViolation[]): MonitoredRun => ({
  ...monitored,
  seen: withSeen(
    monitored.seen,
    violations.map(({ sentence }) => sentence),
  ),
})

export function checkStep(index: PropertyIndex, monitored: MonitoredRun, world: World, fact: Fact): MonitoredRun {
  const facts = monitored.facts + 1
  let seen = withSeen(monitored.seen, firedFaults(monitored.world, world, fact, monitored.seen))
  const { revision: from, collections } = storeOf(monitored.world)
  const { broken } = monitored
  const found: PropertyViolation[] = []
  for (const property of index.eachFact) {
    const violation = property.broken(monitored.world, world, fact)
    if (violation) found.push(violationOf(property, violation, world.now))
    if (!seen.has(property.eachFact) && property.exercised(monitored.world, world, fact))
      seen = withSeen(seen, [property.eachFact])
  }
  const changes = storeOf(world).collections === collections ? undefined : objectChangesSince(storeOf(world), from)
  for (const change of changes ?? []) {
    const properties = index.forResource(change.resource)
    checkChange(properties, change, world, fact, found)
    seen = withSeen(seen, newlyCovered(properties, change, { world, seen }, fact))
  }
  if (found.length === 0) return { world, broken, seen, facts }
  return withExercised({ world, broken: [...broken, ...found], seen, facts }, found)
}

/** Runs until the given time, checking after each fact. Stops at the first violation. */
export function runMonitored(
  index: PropertyIndex,
  monitored: MonitoredRun,
  until: Millis,
  facts = Number.POSITIVE_INFINITY,
): MonitoredRun {
  let state = monitored
  for (let left = facts; left > 0; left--) {
    const due = nextDue(state.world.agenda)
    if (due === undefined || due > until)
      return { ...state, world: { ...state.world, now: Math.max(state.world.now, until) } }
    const stepped = stepWithFact(state.world)!
    state = checkStep(index, state, stepped[0], stepped[1])
    if (state.broken.length > 0) return state
  }
  return state
}

export const actMonitored = (index: PropertyIndex, monitored: MonitoredRun, fact: Fact): MonitoredRun =>
  checkStep(index, monitored, act(monitored.world, fact), fact)

/** The liveness properties that do not hold yet. */
export const pendingLiveness = (index: PropertyIndex, world: World): readonly PropertyViolation[] =>
  index.eventually.flatMap((property) =>
    property.broken(world).map((violation) => violationOf(property, violation, world.now)),
  )
