/** What a drill asks the cluster's worker. */

import { withoutInternet } from '#engine/cluster/internet.ts'
import type { Localized } from '#exercises/drills/cause.ts'
import { drills } from '../../session/worker/exercise-store.ts'
import type { Cluster } from '../../session/worker/session.ts'

/** Which causes of the running drill are fixed. */
export const fixedCauses = ({ history, initial }: Cluster): readonly boolean[] =>
  drills().fixedCausesOf(history.preset, initial, withoutInternet(history.world))

/** The second line of the running drill's alert. */
export const alertDetail = ({ history, initial }: Cluster): Localized | undefined =>
  drills().alertDetailOf(history.preset, initial)
