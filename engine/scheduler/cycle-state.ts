/** The state that one scheduling cycle reads. */

import type { Snapshot } from './cache/snapshot.ts'
import type { Nominations } from './nominator.ts'
import type { Handle } from './plugin.ts'
import type { Profile } from './profile.ts'

/** The inputs of a scheduling cycle other than the Pod. */
export interface CycleState extends Handle {
  readonly profile: Profile
  readonly snapshot: Snapshot
  readonly nominations: Nominations
  /** Index in the node order at which the search starts (upstream's nextStartNodeIndex). */
  readonly start: number
}
