/** What the steps of an essay ask the cluster's worker. */

import { beginHistory } from '#engine/cluster/history.ts'
import type { StageOrigin } from '../../session/messages.ts'
import { chineseOutput } from '../../session/worker/frames.ts'
import { initialWorldFor, initialWorldOf } from '../../session/worker/initial-world.ts'
import type { Cluster } from '../../session/worker/session.ts'
import type { Blocked, CatchUpRequest, PreviousSession, Progress, ProgressQuery } from './model.ts'
import { beginCatchUp, goOn } from './worker/catch-up.ts'
import { inputsOf } from './worker/inputs.ts'
import { blockingCommandIn, preparationFor } from './worker/preparation.ts'
import { withPreviousSession } from './worker/previous-session.ts'
import { progressOf } from './worker/progress.ts'

export { previousSessionOf as previousSession } from './worker/previous-session.ts'

export const progress = ({ history, helpSettings }: Cluster, query: ProgressQuery): Progress =>
  progressOf(inputsOf(history), history.world.now, query, helpSettings?.language !== undefined)

export function catchUp(
  { helpSettings, change }: Cluster,
  { preset, seed }: Pick<StageOrigin, 'preset' | 'seed'>,
  request: CatchUpRequest,
): Promise<void> | undefined {
  // Loaded first, because the catch-up could otherwise lose its last frame.
  if (helpSettings?.language) chineseOutput()
  return change((session) => beginCatchUp(session, beginHistory(preset, seed, initialWorldOf(preset, seed)!), request))
}

export const blockingCommand = ({ history }: Cluster): Blocked | undefined => blockingCommandIn(history)

/** Starts what has to happen before that step. Its command may be entered once no catch-up runs. */
export function prepareStep(
  cluster: Cluster,
  origin: Pick<StageOrigin, 'preset' | 'seed'>,
  query: ProgressQuery,
  step: number,
): Promise<void> | undefined | 'already-running' | Blocked {
  const preparation = preparationFor(cluster.history, query, step)
  if (preparation.type === 'blocked') return preparation.blocked
  if (preparation.type === 'already-running') return preparation.type
  if (preparation.type === 'start-again') return catchUp(cluster, origin, { steps: query.steps, to: step })
  return cluster.change((session) => goOn(session, preparation.steps, preparation.awaitsCommand))
}

export const setPreviousSession = ({ change }: Cluster, previous: PreviousSession): Promise<void> | undefined =>
  change((session) => withPreviousSession(session, previous, initialWorldFor))
