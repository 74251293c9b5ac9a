/** What the project asks the cluster's worker. */

import type { ShopFiles } from '#exercises/project/stages.ts'
import { project } from '../../session/worker/initial-world.ts'
import type { Cluster } from '../../session/worker/session.ts'

/** The project's folder at present, even while the past is being viewed. */
export const shopFiles = ({ history }: Cluster): ShopFiles => project().shopFilesIn(history.world)
