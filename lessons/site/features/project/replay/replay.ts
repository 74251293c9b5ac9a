/** The run of a trial, as the trials' worker sends it to the page. */
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { TrialResult } from '#exercises/project/result.ts'
import type { ShopVisit } from '#exercises/project/visit.ts'

export interface Replay {
  readonly run: RecordedRun
  /** One for each frame. If some customers fail, it is the visit of one of them. */
  readonly visits: readonly ShopVisit[]
}

export interface ReplayedResult extends TrialResult {
  readonly replay?: Replay | undefined
}
