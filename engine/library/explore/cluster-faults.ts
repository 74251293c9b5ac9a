/** Chooses the faults of nodes, Pods and built-in components in the runs of `explore`. */

import fc from 'fast-check'
import type { World } from '../../cluster/world.ts'
import { explorePointsOf, targetsOf, targetTypeOf } from '../../search/faults/catalogue.ts'
import { FAULT_KINDS } from '../../search/faults/kinds.ts'
import { draw, pick } from '../../std/draw.ts'
import { fail } from '../arguments.ts'
import { withVersion3Random } from '../properties/fast-check-3.ts'
import type { ClusterFault, ExploreOptions } from './types.ts'

/** Most of the work that a step causes is done within a few seconds. */
const MAX_DELAY = 3000

/** One or two faults, which depend only on the seed and the number of the run. */
export function randomClusterFaults(
  { faults, steps, seed = 1 }: ExploreOptions,
  index: number,
): readonly ClusterFault[] {
  if (!faults) return []
  const drawn = (purpose: string, ordinal = 0): number => draw(seed, 'cluster fault', purpose, index, ordinal)
  const sampling = { seed: Math.floor(drawn('seed') * 2 ** 31), numRuns: drawn('count') < 0.5 ? 1 : 2, unbiased: true }
  return fc.sample(withVersion3Random(faults), sampling).map((fault, ordinal) => ({
    step: pick(Object.keys(steps), drawn('step', ordinal)),
    after: Math.floor(drawn('delay', ordinal) ** 2 * MAX_DELAY),
    ...fault,
  }))
}

/**
 * The runs for the faults in `faultTypes` that have no fault points of their own: one for each step and each target. A fault on
 * a controller is aimed at the controllers under test, and one on a Pod waits until the step's Pods exist.
 */
export function clusterFaultPoints(
  { faultTypes = [], controllers, steps }: ExploreOptions,
  worldAfter: (step: string) => World,
): readonly ClusterFault[] {
  const kinds = FAULT_KINDS.filter((kind) => faultTypes.includes(kind) && explorePointsOf(kind).length === 0)
  return kinds.flatMap((fault) => {
    const type = targetTypeOf(fault)
    const targetsAfter = (step: string): readonly (string | number)[] => {
      if (type === 'controller') return controllers.map(({ name }) => name)
      return targetsOf(worldAfter(step), fault).map((_name, index) => index)
    }
    const delay = type === 'Pod' ? { after: MAX_DELAY } : {}
    const points = Object.keys(steps).flatMap((step) =>
      targetsAfter(step).map((target) => ({ step, ...delay, fault, target })),
    )
    return points.length > 0
      ? points
      : fail(`explore: ${fault} cannot be injected, because the cluster has no ${type}.`)
  })
}
