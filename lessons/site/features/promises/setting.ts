/** What the views of a promise share. */
import type { RecordedRun } from '#engine/check/model/recorded-run.ts'
import type { CheckSource, PlannedFault } from '#engine/check/model/run-plan.ts'
import type { AttackBudget, PromiseTask } from '#exercises/promises/task.ts'
import type { CardProps } from '#shared/player/card.ts'
import type { AttackedRun } from '../player/attacked-run.ts'
import type { Connection } from '../player/connection.ts'
import type { PromiseStage, PromiseWork } from './work.ts'

export interface Setting extends Pick<CardProps, 'language' | 'title' | 'panes' | 'tools'> {
  readonly source: CheckSource
  readonly budget: AttackBudget
  readonly connection: Connection
  /** The reader has learned CEL. */
  readonly showsConditions?: boolean
}

export interface StageProps {
  readonly task: PromiseTask
  /** Its source has the manifests before the repair. */
  readonly setting: Setting
  readonly work: PromiseWork
  readonly change: (changes: Partial<PromiseWork>) => void
  readonly goTo: (stage: PromiseStage) => void
}

/** That of the search, so that an attack by hand meets the same Pods. */
export const SEED = 1

export const recordAttack = (
  { connection, source, budget }: Setting,
  faults: readonly PlannedFault[],
): Promise<AttackedRun> => connection.about({ source, plan: { seed: SEED, faults } })('attack', budget.period)

/** Lets the worker record a run before it is needed. A failure is reported when the run is asked for again. */
export const prepareAttack = (setting: Setting, faults: readonly PlannedFault[]): void =>
  void recordAttack(setting, faults).catch(() => undefined)

/** The learner is to find the cure, and hears of a guard only when it breaks. */
export const withoutSpoilers = ({ cure: _cure, ...run }: RecordedRun, showsConditions = false): RecordedRun => ({
  ...run,
  properties: run.properties
    .filter(({ verdict, isWatch }, index) => index === 0 || isWatch || verdict === 'broken')
    .map((property) => (showsConditions ? property : { ...property, says: '' })),
})
