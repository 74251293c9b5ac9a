/** A folder that a Flux or Argo CD object deploys, and to which kubefold could not follow it. It may be in the checked repository. */
import type { Doubt } from './doubt.ts'

export interface UnfollowedPath {
  /** As the object has it: relative to the root of its source, and possibly with variables. `.` if nothing is known about it. */
  readonly path: string
  /** The doubt about whatever that folder holds. */
  readonly doubt: Doubt
}
