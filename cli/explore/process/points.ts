/**
 * Derives the fault points of an Exploration from its fault-free runs, and orders them so that those that are likeliest
 * to show a new bug come first.
 *
 * A fault point is one fault at one moment of a run, such as a crash after a certain write.
 */
import { createHash } from 'node:crypto'
import { storedName } from '../../../engine/apiserver/resources.ts'
import { PERIODIC } from '../../../engine/library/explore/writes.ts'
import type { FaultPoint, NamedWrite } from '../../../engine/library/process-types.ts'
import { CLIENT_FAULTS, type ClientFaultKind } from '../../../engine/search/faults/client-faults.ts'
import { groupBy } from '../../../engine/std/group-by.ts'
import type { Shard } from '../../parallel/flags.ts'
import { type RunRecord, START } from './run-state.ts'

/** Equal for equal points, whatever the order of their fields. */
export const idOf = (point: FaultPoint): string => JSON.stringify(point, Object.keys(point).sort())

/** Each shard has its own fault-free runs, which may differ, so a point's shard depends only on the point. */
export const isInShard = (point: FaultPoint, { index, count }: Shard): boolean =>
  createHash('sha256').update(idOf(point)).digest().readUInt32BE() % count === index - 1

/** `default/job-x7k2p` becomes `default/job-*`. */
const withoutSuffix = (key: string): string => key.replace(/(?<=[-.])[^-./]+$/, '*')

/** Replaces a suffix that the process chose at random: each run has such a name, and no two have the same. */
function stableNames(runs: readonly RunRecord[]): (object: string) => string {
  const names = runs.map(({ steps }) => new Set(steps.flatMap(({ writes }) => writes.map(({ name }) => name.object))))
  const isUnique = (object: string): boolean => names.filter((some) => some.has(object)).length === 1
  const patterns = names.map((some) => new Set([...some].filter(isUnique).map(withoutSuffix)))
  const isRandom = (object: string): boolean =>
    runs.length > 1 && isUnique(object) && patterns.every((some) => some.has(withoutSuffix(object)))
  return (object) => (isRandom(object) ? withoutSuffix(object) : object)
}

/** One point for each write of the process that this fault can hit. */
function writePoints(run: RunRecord, fault: ClientFaultKind, stable: (object: string) => string): FaultPoint[] {
  return run.steps.flatMap(({ name: step, writes }) => {
    const counts = new Map<string, number>()
    return writes.flatMap(({ name, canConflict }) => {
      const write = { ...name, object: stable(name.object) }
      const occurrence = (counts.get(JSON.stringify(write)) ?? 0) + 1
      counts.set(JSON.stringify(write), occurrence)
      return fault === 'WriteConflict' && !canConflict ? [] : [{ fault, step, ...write, occurrence }]
    })
  })
}

/**
 * The points that belong to a whole step: an outage or held-back watch events during it, or a restart with a stale
 * cache after it.
 */
function stepPoints({ steps: all, watched }: RunRecord, fault: ClientFaultKind): FaultPoint[] {
  const steps = all.filter(({ name }) => name !== START)
  return steps.flatMap(({ name: step, changed }, index): FaultPoint[] => {
    const seen = [...watched].filter((resource) => changed.has(storedName(resource)) && !PERIODIC.includes(resource))
    const ofResources = seen.sort().map((resource) => ({ fault, step, resource }))
    const ofSteps = steps.slice(index, index + 2).map(({ name }) => ({ fault, step, untilStep: name }))
    if (fault === 'WatchDelay') return ofResources
    if (fault === 'WatchDrop') return seen.length > 0 ? [...ofSteps, ...ofResources] : []
    if (fault === 'ControllerCrash') return ofSteps
    if (fault !== 'StaleControllerRestart') return []
    // Before the first step, there is nothing to see.
    return steps.slice(0, index + 1).flatMap(({ name: cacheStep }, earlier) =>
      (earlier === 0 ? (['first write'] as const) : (['first write', 'start'] as const)).map((cacheFrom) => ({
        fault,
        step,
        cacheStep,
        cacheFrom,
      })),
    )
  })
}

/**
 * The features that a point may share with others. Once a point is chosen, each weight is added to the cost of all
 * points with that feature, so the more alike they are, the later they come.
 */
function featuresOf(point: FaultPoint): readonly (readonly [feature: string, weight: number])[] {
  const { verb = '', resource = '', object = '' } = point as Partial<NamedWrite>
  const { fault, step } = point
  return [
    [`${fault} ${step} ${verb} ${resource}`, 16],
    [`${fault} ${step} ${verb}`, 4],
    [`${step} ${verb} ${resource} ${object}`, 2],
    [`${fault} ${step}`, 1],
    [`${fault} ${verb === ''}`, fault === 'ControllerCrash' ? 0.25 : 1],
  ]
}

/**
 * How unlikely a fault is to show a bug, on the scale of the weights above. Frameworks retry a failed write and tolerate a late event, but
 * leave it to the operator to resume half-done work and to cope with a state that it has missed. A lost request acts like a server error.
 */
const HANDICAPS: Readonly<Record<ClientFaultKind, number>> = {
  ControllerCrash: 0,
  WatchDrop: 2,
  StaleControllerRestart: 2,
  ServerError: 4,
  ResponseLoss: 6,
  WriteConflict: 10,
  WatchDelay: 10,
  RequestLoss: 16,
}

/** A crash after the last write of a step leaves nothing half done. */
const LAST_WRITE_HANDICAP = 12

function handicapsIn(run: RunRecord, stable: (object: string) => string): (point: FaultPoint) => number {
  const crashes = groupBy(writePoints(run, 'ControllerCrash', stable), ({ step }) => step)
  const last = new Set([...crashes.values()].map((points) => idOf(points.at(-1)!)))
  return (point) => (last.has(idOf(point)) ? LAST_WRITE_HANDICAP : HANDICAPS[point.fault])
}

/**
 * Repeatedly takes the point with the lowest cost: its handicap, plus the weights of the features that it shares with
 * those already taken.
 */
function likeliestFirst(
  points: readonly FaultPoint[],
  handicapOf: (point: FaultPoint) => number,
): readonly FaultPoint[] {
  const tried = new Map<string, number>()
  const remaining = points.map((point) => ({ point, features: featuresOf(point), handicap: handicapOf(point) }))
  return points.map(() => {
    const costs = remaining.map(({ features, handicap }) =>
      features.reduce((sum, [name]) => sum + (tried.get(name) ?? 0), handicap),
    )
    const best = costs.reduce((least, cost, index) => (cost < costs[least]! ? index : least), 0)
    const [{ point, features }] = remaining.splice(best, 1) as [(typeof remaining)[number]]
    for (const [name, weight] of features) tried.set(name, (tried.get(name) ?? 0) + weight)
    return point
  })
}

export interface Points {
  readonly all: readonly FaultPoint[]
  /** The ids of the points that every fault-free run has. The others depend on a race, and come last. */
  readonly regular: ReadonlySet<string>
}

export function pointsOf(runs: readonly RunRecord[], kinds: readonly ClientFaultKind[]): Points {
  const stable = stableNames(runs)
  const ordered = kinds.toSorted((a, b) => Number(b === 'ControllerCrash') - Number(a === 'ControllerCrash'))
  const found = runs.flatMap((run) =>
    ordered.flatMap((fault) => [
      ...(CLIENT_FAULTS[fault].hitsWrite ? writePoints(run, fault, stable) : []),
      ...stepPoints(run, fault),
    ]),
  )
  const groups = [...groupBy(found, idOf).values()]
  const [regular, others] = [true, false].map((isRegular) =>
    groups.filter(({ length }) => (length === runs.length) === isRegular).map(([point]) => point!),
  ) as [FaultPoint[], FaultPoint[]]
  const handicapOf = handicapsIn(runs[0]!, stable)
  return {
    all: [regular, others].flatMap((some) => likeliestFirst(some, handicapOf)),
    regular: new Set(regular.map(idOf)),
  }
}

export function pointText(point: FaultPoint): string {
  const { fault, step } = point
  const during = step === START ? 'at the start' : `in step "${step}"`
  if ('verb' in point) {
    const write = `${point.verb} ${point.resource} ${point.object}${point.occurrence > 1 ? ` #${point.occurrence}` : ''}`
    return `${fault} ${fault === 'ControllerCrash' ? 'after' : 'at'} ${write} ${during}`
  }
  if ('resource' in point) return `${fault} of ${point.resource} ${during}`
  if ('cacheStep' in point)
    return `${fault} after step "${step}", with a cache from the ${point.cacheFrom} of "${point.cacheStep}"`
  return `${fault} throughout ${point.untilStep === step ? `step "${step}"` : `steps "${step}" and "${point.untilStep}"`}`
}
