/** What the customer's window asks the cluster's worker. */

import { withoutInternet } from '#engine/cluster/internet.ts'
import type { Language } from '../../platform/language.ts'
import type { Cluster } from '../../session/worker/session.ts'
import { objectAt } from '../../ui/cluster/scene.ts'
import { type LiveVisit, liveVisit } from './live-visit.ts'

/** The queries of the Browser tab load this part when they meet the shop. */
export { shopPageOf } from './live-visit.ts'

/** There is none without the Service `web`. `attempt` distinguishes visits at the same instant. */
export const visit = ({ viewedWorld }: Cluster, attempt: number, language: Language): LiveVisit | undefined =>
  objectAt(viewedWorld, 'services', 'default/web') && liveVisit(withoutInternet(viewedWorld), attempt, language)
