/** What the inspector asks the cluster's worker. */

import { withoutInternet } from '#engine/cluster/internet.ts'
import type { Cluster } from '../../session/worker/session.ts'
import { type Inspection, type InspectionQuery, inspect } from './inspect.ts'

export const inspection = ({ viewedWorld }: Cluster, query: InspectionQuery): Inspection | undefined =>
  inspect(withoutInternet(viewedWorld), query)
