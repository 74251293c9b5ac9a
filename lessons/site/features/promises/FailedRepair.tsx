/** Plays the run in which a repair fails, and says how that run came about. */
import type { ComponentChildren, JSX } from 'preact'
import { useAnswer } from '../player/connection.ts'
import type { FailedRun } from '../player/repair-runs.ts'
import type { ShownPlayback } from '../search/state.ts'
import { Counterexample } from './Counterexample.tsx'
import { findingText } from './finding-text.ts'
import { SEED, type Setting } from './setting.ts'
import { PROMISE_STRINGS } from './strings.ts'
import { obstacleOf, type Trial } from './trial.tsx'

type Failure = ShownPlayback & Partial<Pick<FailedRun, 'source' | 'isInstallation'>>

const STARTS = { en: PROMISE_STRINGS.en.starts, 'zh-cn': PROMISE_STRINGS['zh-cn'].starts }

interface FailureSearch {
  readonly failure: Failure | undefined
  readonly isPending: boolean
}

/** A search has no counterexample if the manifests never become ready, or if a step fails. The run without faults then shows why. */
export function useFailure({ connection, source }: Setting, { verdict, result, counterexample }: Trial): FailureSearch {
  const needsRun = result !== undefined && verdict !== undefined && verdict !== 'kept' && !counterexample
  const ask = connection.about({ source, plan: { seed: SEED, faults: [] } })
  const { value, isPending } = useAnswer(async () => (needsRun ? ask('failedRun', STARTS) : undefined), [needsRun])
  if (!needsRun) return { failure: counterexample, isPending: false }
  return { failure: isPending ? undefined : value, isPending }
}

interface FailedRepairProps {
  readonly setting: Setting
  readonly trial: Trial
  readonly failure: Failure
  readonly isChanged: boolean
  readonly actions: ComponentChildren
}

export function FailedRepair({ setting, trial, failure, isChanged, actions }: FailedRepairProps): JSX.Element {
  const { source = setting.source, isInstallation, ...playback } = failure
  const { failures, repairFailed } = PROMISE_STRINGS[setting.language]
  const ofChange = playback.plan.faults.length > 0 ? failures.underAttack : failures.withoutFault
  // A played installation has its own cause, which the finding of the search would only repeat.
  const obstacle = trial.counterexample || isInstallation ? undefined : obstacleOf(trial)
  return (
    <Counterexample
      setting={{ ...setting, source, ...(isInstallation && { labels: undefined, showsConditions: false }) }}
      verdictText={isChanged ? repairFailed : undefined}
      preface={isChanged ? (isInstallation ? failures.neverReady : ofChange) : failures.unchanged}
      note={obstacle && findingText(obstacle, setting.language)}
      {...{ playback, actions }}
    />
  )
}
