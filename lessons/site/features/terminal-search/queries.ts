/** What a search in the terminal asks the cluster's worker. */

import { haveInputsChanged, type InputDigests } from '#engine/check/terminal/input-digests.ts'
import { fileSystem } from '../../session/worker/queries.ts'
import type { Cluster } from '../../session/worker/session.ts'

export const inputsChanged = (cluster: Cluster, inputs: InputDigests): boolean =>
  haveInputsChanged(fileSystem(cluster), inputs)
