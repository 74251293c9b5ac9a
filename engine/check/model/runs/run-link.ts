/** The contents of a link to the player. It has the same encoding as the link of a session, and its first field tells them apart. */
import type { Millis } from '../../../std/time.ts'
import type { RunOrigin } from './recorded-run.ts'
import type { CheckSource, RunPlan } from './run-plan.ts'

export const RUN_LINK_VERSION = 1

/** What the reader has done to the fault with this index in the plan. */
export interface FaultEdit {
  readonly index: number
  readonly at?: Millis
  readonly isOff?: boolean
}

/** What the reader has chosen in the player. */
export interface RunView {
  readonly edits: readonly FaultEdit[]
  readonly conditions: readonly string[]
  readonly showsFix: boolean
  readonly frame?: number | undefined
}

export interface RunLink {
  readonly kubefoldRun: typeof RUN_LINK_VERSION
  readonly source: CheckSource
  /** As the search found it, before the reader's edits. */
  readonly plan: RunPlan
  readonly origin?: RunOrigin | undefined
  /** The repaired files, if someone has written them. Otherwise the player uses the fix that kubefold finds. */
  readonly fixedSource?: CheckSource | undefined
  readonly view?: RunView | undefined
}
