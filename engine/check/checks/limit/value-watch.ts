/**
 * Watches the first run with a value, so that a trial claims nothing about a value that was replaced or never used. The value is that of
 * `spec.vary`, such as a number of replicas.
 */
import type { World } from '../../../cluster/world.ts'
import { holds, type LimitTrial } from '../../model/results/limit.ts'
import type { VariedTarget } from './target.ts'

export interface ValueWatch {
  readonly observe: (world: World) => void
  /**
   * Makes a trial that held undecided if nothing used the value, and marks a trial whose value changed during the run.
   */
  readonly qualify: (trial: LimitTrial) => LimitTrial
}

export function watchValue({ valueIn, isReplacedByStep = false, usage }: VariedTarget): ValueWatch {
  const seen = new Set<string>()
  let isUsed = false
  return {
    observe(world) {
      const value = valueIn?.(world)
      if (value !== undefined) seen.add(value)
      isUsed ||= usage?.isUsedIn(world) === true
    },
    qualify(trial) {
      if (usage && !isUsed && holds(trial)) return { ...trial, verdict: 'undecided', reason: usage.reasonIfUnused }
      const isReplaced = trial.runs > 0 && (isReplacedByStep || seen.size > 1)
      return isReplaced ? { ...trial, isReplaced } : trial
    },
  }
}
