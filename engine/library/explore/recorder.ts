/** Observes one run: records writes and watch events, checks the invariants, and injects the faults that wait for an event. */

import type { ResourceName } from '../../api/object.ts'
import type { Fact } from '../../cluster/fact.ts'
import { act } from '../../cluster/run.ts'
import { scheduleFact, type World } from '../../cluster/world.ts'
import type { LoggedChange } from '../../etcd/store.ts'
import type { FaultKind } from '../../search/faults/kinds.ts'
import type { PropertyIndex } from '../../search/property.ts'
import { type PropertyRun, startRun } from '../../search/property-run.ts'
import { moveTo } from '../../search/runner.ts'
import type { TimelineEntry } from '../../search/timeline.ts'
import { formatDuration } from '../../std/duration.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'
import { watchedResources } from '../controller/cache.ts'
import type { Session, Write, WriteFailure } from '../controller/client.ts'
import type { Observers } from '../controller/install.ts'
import type { ControllerDefinition } from '../controller/types.ts'
import { changedFields, type Deletion } from './end-state.ts'
import type { ControllerFault, ExploreOptions } from './types.ts'
import { endlessWrites, HOT_LOOP_WRITES, type ObservedWrite, type Problem, WRITE_LIMITS } from './writes.ts'

export const RESTART_DELAY: Millis = seconds(5)
export const CACHE_LAG: Millis = seconds(2)

/** A fault that lasts for whole steps ends after this time, so that a step which waits for the controller can go on. */
export const MAX_OUTAGE: Millis = minutes(3)

export interface RecordedChange {
  readonly change: LoggedChange
  /** Changes with the same number came from one fact, and reach a watch together. */
  readonly batch: number
}

/** What happened during one step. */
export interface StepLog {
  readonly name: string
  readonly changes: RecordedChange[]
  /** The write requests of each controller. */
  readonly writes: Map<string, Write[]>
}

export interface Recording {
  readonly lines: TimelineEntry[]
  readonly steps: StepLog[]
  deletions: Deletion[]
  /** The writes of all controllers, in order. */
  readonly observed: ObservedWrite[]
  /** Set when a hot loop has ended the run. */
  hotLoops?: readonly Problem[]
  /** The world after the latest write, which outlives a step that throws. */
  latest: World
  /** For each controller that has reconciled, the resources that it read from its cache. */
  readonly cachedReads: Map<string, Set<ResourceName>>
  /** The faults that have not been injected yet. */
  readonly pending: Set<ControllerFault>
  readonly fired: Set<ControllerFault>
  /** The kinds of the cluster faults that found a target. */
  readonly injectedKinds: Set<FaultKind>
  /** Checks the invariants. It is fed from inside the reducer, because a step advances the world itself. */
  properties: PropertyRun
}

export const newRecording = (
  invariants: PropertyIndex,
  world: World,
  faults: readonly ControllerFault[],
): Recording => ({
  ...{ lines: [], steps: [], deletions: [], observed: [], latest: world, cachedReads: new Map() },
  ...{ pending: new Set(faults), fired: new Set(), injectedKinds: new Set(), properties: startRun(invariants, world) },
})

/** The timeline ends at the first violation of an invariant. */
export function note(recording: Recording, at: Millis, actor: string, text: string): void {
  if (!recording.properties.isStopped) recording.lines.push({ at, actor, text })
}

export function fire(recording: Recording, fault: ControllerFault, at: Millis, text: string): void {
  recording.pending.delete(fault)
  recording.fired.add(fault)
  note(recording, at, 'FAULT', `${fault.controller} ${text}`)
}

export function changeText({ key, before, after }: LoggedChange): string {
  const isDeletion = !after || (after.metadata.deletionTimestamp && !before?.metadata.deletionTimestamp)
  return `${isDeletion ? 'the deletion' : before ? 'an update' : 'the creation'} of ${(after ?? before)!.kind} ${key}`
}

export const changesOf = ({ changes }: StepLog, resources: readonly ResourceName[]): readonly RecordedChange[] =>
  changes.filter(({ change }) => resources.includes(change.resource))

export const observedWrites = ({ world, definition, writes }: Session): readonly ObservedWrite[] =>
  writes.map(({ verb, resource, key, hasEffect, before, after }) => ({
    ...{ at: world.now, actor: definition.name, resource, key, hasEffect },
    verb: after && !before ? 'create' : verb.split(' ')[0]!,
    subresource: verb.endsWith('status of') ? 'status' : undefined,
    fields: before && after && (hasEffect ? changedFields(before, after) : []),
  }))

/** A hot loop is cut short, because a step that waits or advances the clock would run it for minutes. */
function observeWrites(recording: Recording, session: Session, { health }: ExploreOptions): void {
  const { observed } = recording
  for (const write of observedWrites(session)) {
    if (observed.push(write) % HOT_LOOP_WRITES !== 0 || health?.writesStop === false) continue
    const loops = endlessWrites(observed, write.at, { ...WRITE_LIMITS, heartbeat: 0 })
    if (loops.length === 0) continue
    recording.hotLoops = loops
    throw new Error(loops[0]!.text)
  }
}

type WriteFault = Extract<ControllerFault, { write: number }>

const writeFaultAt = ({ pending, steps }: Recording, controller: string, number: number): WriteFault | undefined =>
  [...pending]
    .filter((fault) => 'write' in fault)
    .find((fault) => fault.controller === controller && fault.step === steps.at(-1)?.name && fault.write === number)

const WRITE_FAILURES: Readonly<Record<WriteFailure, string>> = {
  conflict: 'gets a conflict: another client changed the object right before this write',
  serverError: 'gets a server error: this write has no effect',
  lostResponse: 'gets a timeout, although this write took effect',
}

function onReconciled(recording: Recording, { world, definition: { name }, writes, cachedReads }: Session): void {
  recording.cachedReads.set(name, new Set([...(recording.cachedReads.get(name) ?? []), ...cachedReads]))
  const step = recording.steps.at(-1)
  if (!step) return
  const all = step.writes.get(name) ?? []
  step.writes.set(name, all)
  for (const write of writes) {
    const { verb, kind, resource, key, error, hasEffect } = write
    all.push(write)
    if (verb === 'delete' && hasEffect) recording.deletions.push([resource, key])
    if (hasEffect || error)
      note(recording, world.now, name, `${verb} ${kind} ${key}${error ? `: ${error.reason}` : ''}`)
    const failure = writeFaultAt(recording, name, all.length)
    if (failure && error && (failure.type !== 'conflict' || error.reason === 'Conflict'))
      fire(recording, failure, world.now, WRITE_FAILURES[failure.type])
    for (const fault of recording.pending)
      if (
        fault.type === 'crash' &&
        fault.controller === name &&
        fault.step === step.name &&
        fault.afterWrite === all.length
      )
        fire(
          recording,
          fault,
          world.now,
          `crashes after this write, and restarts ${formatDuration(RESTART_DELAY)} later`,
        )
  }
}

export const relistFacts = (client: string): readonly Fact[] => [
  { type: 'watch/dropped', client },
  { type: 'watch/resumed', client },
]

function injectAtEvent(recording: Recording, world: World, fault: ControllerFault, of: ControllerDefinition): World {
  const step = recording.steps.at(-1)!
  const client = fault.controller
  if (fault.step !== step.name || !('fromEvent' in fault)) return world
  const resources = fault.type === 'staleCache' ? [fault.resource] : watchedResources(world, of)
  const change = changesOf(step, resources)[fault.fromEvent - 1]?.change
  if (!change) return world
  if (fault.type === 'missedEvents') {
    fire(recording, fault, world.now, `receives no watch events, starting with ${changeText(change)}`)
    const stalled = act(world, { type: 'watch/stalled', client })
    return relistFacts(client).reduce((next, fact) => scheduleFact(next, MAX_OUTAGE, fact), stalled)
  }
  const { resource } = fault
  const lag = formatDuration(CACHE_LAG)
  fire(
    recording,
    fault,
    world.now,
    `has a stale cache of ${resource} for ${lag}: it does not see ${changeText(change)}`,
  )
  const stalled = act(world, { type: 'informer/stalled', client, resource, revision: change.revision - 1 })
  return scheduleFact(stalled, CACHE_LAG, { type: 'informer/resumed', client, resource })
}

/** The properties that users can build do not depend on the fact that caused a write. */
const ANY_FACT: Fact = { type: 'changes/delivered', client: 'kubefold' }

export const observersOf = (recording: Recording, options: ExploreOptions): Observers => ({
  onReconciled: (session) => {
    onReconciled(recording, session)
    observeWrites(recording, session, options)
  },
  failWrite: ({ definition: { name }, writes }) =>
    writeFaultAt(recording, name, (recording.steps.at(-1)?.writes.get(name)?.length ?? 0) + writes.length + 1)?.type,
  onChanges: (after, changes) => {
    const step = recording.steps.at(-1)
    const { controllers } = options
    recording.latest = after
    if (!recording.properties.isStopped) moveTo(recording.properties, after, ANY_FACT)
    if (!step) return after
    const batch = step.changes.length
    for (const change of changes) step.changes.push({ change, batch })
    return [...recording.pending].reduce(
      (world, fault) =>
        injectAtEvent(recording, world, fault, controllers.find(({ name }) => name === fault.controller)!),
      after,
    )
  },
})
