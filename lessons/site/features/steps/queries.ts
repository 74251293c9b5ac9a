/** What the steps of an essay ask the cluster's worker. */

import { beginHistory } from '#engine/cluster/history.ts'
import type { StageOrigin } from '../../session/messages.ts'
import { chineseOutput } from '../../session/worker/frames.ts'
import { initialWorldFor, initialWorldOf } from '../../session/worker/initial-world.ts'
import type { Cluster } from '../../session/worker/session.ts'
import type { CatchUpRequest, PreviousSession, Progress, ProgressQuery } from './model.ts'
import { beginCatchUp } from './worker/catch-up.ts'
import { inputsOf } from './worker/inputs.ts'
import { withPreviousSession } from './worker/previous-session.ts'
import { progressOf } from './worker/progress.ts'

export { previousSessionOf as previousSession } from './worker/previous-session.ts'

export const progress = ({ history }: Cluster, query: ProgressQuery): Progress =>
  progressOf(inputsOf(history), history.world.now, query)

export function catchUp(
  { helpSettings, change }: Cluster,
  { preset, seed }: Pick<StageOrigin, 'preset' | 'seed'>,
  request: CatchUpRequest,
): Promise<void> | undefined {
  // Loaded first, because the catch-up could otherwise lose its last frame.
  if (helpSettings?.language) chineseOutput()
  return change((session) => beginCatchUp(session, beginHistory(preset, seed, initialWorldOf(preset, seed)!), request))
}

export const setPreviousSession = ({ change }: Cluster, previous: PreviousSession): Promise<void> | undefined =>
  change((session) => withPreviousSession(session, previous, initialWorldFor))
