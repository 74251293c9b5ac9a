/** What the steps of an essay ask the cluster's worker. */

import { beginHistory, type History } from '#engine/cluster/history.ts'
import type { ClusterOrigin } from '../../session/messages.ts'
import { chineseOutput } from '../../session/worker/frames.ts'
import { initialWorldFor, initialWorldOf } from '../../session/worker/initial-world.ts'
import { type Cluster, fastForward } from '../../session/worker/session.ts'
import type { Blocked, CatchUpRequest, PreviousSession, Progress, ProgressQuery } from './model.ts'
import { beginCatchUp } from './worker/catch-up.ts'
import { inputsOf } from './worker/inputs.ts'
import { beginPreparation, blockingCommandIn, type Preparation, preparationFor } from './worker/preparation.ts'
import { withPreviousSession } from './worker/previous-session.ts'
import { progressOf } from './worker/progress.ts'

export { previousSessionOf as previousSession } from './worker/previous-session.ts'

export const progress = ({ history, helpSettings }: Cluster, query: ProgressQuery): Progress =>
  progressOf(inputsOf(history), query, helpSettings?.language !== undefined)

type Origin = Pick<ClusterOrigin, 'preset' | 'seed'>

const startOf = ({ preset, seed }: Origin): History => beginHistory(preset, seed, initialWorldOf(preset, seed)!)

export function catchUp(
  { helpSettings, change }: Cluster,
  origin: Origin,
  request: CatchUpRequest,
): Promise<void> | undefined {
  // Loaded first, because the catch-up could otherwise lose its last frame.
  if (helpSettings?.language) chineseOutput()
  return change((session) => beginCatchUp(session, startOf(origin), request))
}

/** Unlike the command `wait`, this does not end what the Map is playing. */
export const passTime = ({ change }: Cluster, millis: number): Promise<void> | undefined =>
  change((session) => fastForward(session, millis))

export const blockingCommand = ({ history }: Cluster): Blocked | undefined => blockingCommandIn(history)

/** Starts what has to happen before that step. Its command may be entered once no catch-up runs. */
export function prepareStep(
  { history, helpSettings, change }: Cluster,
  origin: Origin,
  query: ProgressQuery,
  step: number,
): Promise<Preparation> {
  if (helpSettings?.language) chineseOutput()
  const preparation = preparationFor(history, query, step)
  const request = { steps: query.steps, to: step }
  const changed = change((session) => beginPreparation(session, preparation, request, () => startOf(origin)))
  return Promise.resolve(changed).then(() => preparation)
}

export const setPreviousSession = ({ change }: Cluster, previous: PreviousSession): Promise<void> | undefined =>
  change((session) => withPreviousSession(session, previous, initialWorldFor))
