/**
 * What the two searches have in common: their seeds, their sets of remedies and their result. One search is for applications with failed
 * scenarios, and the other for broken Checks.
 */

import type { ObjectChange } from '../../model/applications/remedy.ts'
import type { Fix } from '../../model/results/fix-result.ts'
import { type Remedy, type Target, titleOfTarget } from '../remedies/remedy.ts'
import type { Problem } from './problems.ts'

/** A fix must pass with a second seed too, so that it does not rest on one choice of the scheduler. */
export const seedsFrom = (seed: number): readonly [number, number] => [seed, seed + 1]

export type RemedySet = readonly Remedy[]

/** The targets for which the set has a remedy. */
export const remediedTargets = (targets: readonly Target[], set: RemedySet): readonly Target[] =>
  targets.filter((target) => set.some(({ workload }) => workload === titleOfTarget(target)))

export const changesOf = (remedies: RemedySet): readonly ObjectChange[] => remedies.flatMap(({ changes }) => changes)

export interface SearchOutcome extends Pick<Fix, 'effects' | 'unfixed' | 'isMinimal' | 'trials' | 'assumptions'> {
  readonly remedies: RemedySet
  /** The caveats that belong to no single remedy. */
  readonly caveats?: readonly string[]
  /** The problems that are left with the remedies, with the first seed. */
  readonly remaining: readonly Problem[]
}

export interface Minimized {
  readonly set: RemedySet
  /** False if the trials ran out before each remedy was shown to be needed. */
  readonly isMinimal: boolean
}

/** The set after the trials in which its servers take time to start. */
export interface SlowStartOutcome extends Minimized, Pick<SearchOutcome, 'assumptions' | 'trials'> {
  readonly caveats: readonly string[]
}
