/**
 * Replays recorded kubectl commands: offline commands, and full sessions against a control plane. Output and exit codes
 * must match; in sessions, so must the API requests.
 */
import { loadInstalledDescriptions } from '../../cli/simulation/descriptions.ts'
import { replayOffline } from './kubectl/offline.ts'
import { replaySessions } from './kubectl/sessions.ts'
import type { Replay, ReplayedItem } from './replay.ts'

export const replayKubectl: Replay = function* (directory, isWanted = () => true): Generator<ReplayedItem> {
  loadInstalledDescriptions()
  yield* replayOffline(directory)
  if (isWanted('sessions')) yield* replaySessions(directory)
}
