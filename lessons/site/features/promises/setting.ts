/** What the views of a promise share. */
import type { ComponentChildren } from 'preact'
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import type { AttackBudget, PromiseChart, PromiseTask } from '#exercises/promises/task.ts'
import type { CardProps } from '#shared/player/card.ts'
import type { Connection } from '../player/connection.ts'
import type { PromiseStage, PromiseWork } from './work.ts'

export interface Setting extends Pick<CardProps, 'language' | 'title' | 'panes' | 'tools'> {
  readonly source: CheckSource
  readonly budget: AttackBudget
  readonly labels?: PromiseChart | undefined
  readonly connection: Connection
  /** The reader has not come near yet, so no worker may start. */
  readonly isDormant?: boolean
  /** The reader has learned CEL. */
  readonly showsConditions?: boolean
  /** A further button beside the editor. It also follows a promise that is kept without a repair. */
  readonly sideAction?: ComponentChildren
  /** The main button after the promise is kept. */
  readonly finalAction?: ComponentChildren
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

/** The learner is to find the cure, and a run shows a guard only when it breaks. */
export const withoutSpoilers = ({ cure: _cure, ...run }: RecordedRun, showsConditions = false): RecordedRun => ({
  ...run,
  properties: run.properties
    .filter(({ verdict, isWatch }, index) => index === 0 || isWatch || verdict === 'broken')
    .map((property) => (showsConditions ? property : { ...property, says: '' })),
})
