/** Enumerates the faults that a fault-free run allows: one for each write and each watch event, not for each instant. */
import { explorePointsOf } from '../../search/faults/catalogue.ts'
import { CLIENT_EXPLORE_POINTS } from '../../search/faults/client-faults.ts'
import { FAULT_KINDS, isFaultKind } from '../../search/faults/kinds.ts'
import { evenlySpaced } from '../../search/plan.ts'
import { getOwn } from '../../std/own.ts'
import { watchedResources } from '../controller/cache.ts'
import type { ControllerDefinition } from '../controller/types.ts'
import { changesOf, type StepLog } from './recorder.ts'
import type { ExploreRun } from './run-plan.ts'
import type { ControllerFault } from './types.ts'

export const FAULT_TYPES = [
  'crash',
  'staleCache',
  'downtime',
  'missedEvents',
  'restartOnOldCache',
  'conflict',
  'serverError',
  'lostResponse',
] as const

/** The numbers of the events that begin a batch. A fault in the middle of a batch would repeat the same run. */
const eventNumbers = (log: StepLog, resources: readonly string[]): readonly number[] =>
  changesOf(log, resources).flatMap(({ batch }, index, all) => (batch === all[index - 1]?.batch ? [] : [index + 1]))

function pointsOf({ recording, world }: ExploreRun, definition: ControllerDefinition): readonly ControllerFault[] {
  const controller = definition.name
  const watched = watchedResources(world, definition)
  const cached = [...new Set([...watched, ...(recording.cachedReads.get(controller) ?? [])])]
  return recording.steps.flatMap((log, index, all): ControllerFault[] => {
    const at = { controller, step: log.name }
    const ends = all.slice(index, index + 2).map(({ name }) => name)
    return [
      ...(log.writes.get(controller) ?? []).flatMap(({ hasEffect, isConditional }, before): ControllerFault[] => {
        if (!hasEffect) return []
        const failures = [...(isConditional ? (['conflict'] as const) : []), 'serverError', 'lostResponse'] as const
        return [
          { type: 'crash', ...at, afterWrite: before + 1 },
          ...failures.map((type) => ({ type, ...at, write: before + 1 })),
        ]
      }),
      ...cached.flatMap((resource) =>
        eventNumbers(log, [resource]).map((fromEvent) => ({ type: 'staleCache', ...at, resource, fromEvent }) as const),
      ),
      ...ends.flatMap((untilStep) => [
        { type: 'downtime', ...at, untilStep } as const,
        ...eventNumbers(log, watched).map(
          (fromEvent) => ({ type: 'missedEvents', ...at, fromEvent, untilStep }) as const,
        ),
      ]),
      ...all
        .slice(0, index + 1)
        .flatMap((earlier) =>
          eventNumbers(earlier, watched).map(
            (beforeEvent) => ({ type: 'restartOnOldCache', ...at, cacheStep: earlier.name, beforeEvent }) as const,
          ),
        ),
    ]
  })
}

export const faultPoints = (
  baseline: ExploreRun,
  controllers: readonly ControllerDefinition[],
): readonly ControllerFault[] => controllers.flatMap((definition) => pointsOf(baseline, definition))

/** The types of fault point, and the faults of the catalogue. */
export const ALL_FAULT_TYPES = [...FAULT_TYPES, ...FAULT_KINDS] as const

/** The names that the option `faultTypes` accepts. */
export const FAULT_TYPE_NAMES: readonly string[] = [...ALL_FAULT_TYPES, ...Object.keys(CLIENT_EXPLORE_POINTS)]

/** The types of fault point that a name in `faultTypes` selects. */
export const pointTypesOf = (name: string): readonly string[] =>
  isFaultKind(name) ? explorePointsOf(name) : (getOwn(CLIENT_EXPLORE_POINTS, name) ?? [name])

/** At most `limit` points, simplest type first. Each type gets an equal share, which is spread evenly over its points. */
export function sample<Point extends { readonly type: string }>(
  points: readonly Point[],
  limit: number,
): readonly Point[] {
  const groups = ALL_FAULT_TYPES.map((type) => points.filter((point) => point.type === type))
  const shares = new Map<readonly Point[], number>()
  let left = limit
  for (const group of groups.toSorted((a, b) => a.length - b.length)) {
    const share = Math.min(group.length, Math.ceil(left / (groups.length - shares.size)))
    shares.set(group, share)
    left -= share
  }
  return groups.flatMap((group) => evenlySpaced(group, shares.get(group)!))
}
