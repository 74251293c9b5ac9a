/** What the Browser tab asks the cluster's worker. */

import { withoutInternet } from '#engine/cluster/internet.ts'
import type { Cluster } from '../../session/worker/session.ts'
import { type Site, sitesOf } from './sites.ts'
import { type Visit, visit } from './visit.ts'

/** `attempt` distinguishes requests at the same instant. */
export const request = ({ viewedWorld }: Cluster, url: string, attempt: number): Visit =>
  visit(withoutInternet(viewedWorld), url, attempt)

/** The links of the start page. */
export const sites = ({ viewedWorld }: Cluster): readonly Site[] => sitesOf(viewedWorld)
