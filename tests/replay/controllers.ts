/**
 * Replays recordings of real controllers. Writes by users, kubelets and the scheduler are inputs. The simulated
 * controllers must reproduce every recorded controller write and Event, and must be idle wherever the real cluster was.
 * The recording resolves only nondeterminism: watch latency, races and ties.
 */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { handle } from '../../engine/apiserver/handle.ts'
import { controllers } from '../../engine/controllers/index.ts'
import { replayDecisions } from './controllers/decisions.ts'
import { readRecording } from './controllers/recording.ts'
import { scenarioDifference } from './controllers/scenario.ts'
import { schedulingDifference } from './controllers/scheduling.ts'
import { identityOf } from './controllers/speaker.ts'
import { isCompared, missingControllers } from './controllers/subjects.ts'
import type { Replay, ReplayedItem } from './replay.ts'

const SIMULATED_COMPONENTS: ReadonlySet<string> = new Set([...controllers.map(identityOf), 'kube-scheduler'])

/** The scenario family that tests the scheduler. */
const SCHEDULING = 'sched'

/** Returns the first difference. A scenario with nothing to compare fails. */
function differenceOf(path: string, area: string): string | undefined {
  const recording = readRecording(path)
  const missing = missingControllers(area, recording.lines, SIMULATED_COMPONENTS)
  if (missing.length > 0) return `not modelled: ${missing.join(', ')}`
  if (!isCompared(area, recording.lines, SIMULATED_COMPONENTS)) return 'contains no controller writes'
  return (
    (area === SCHEDULING ? schedulingDifference(recording) : undefined) ??
    scenarioDifference(recording, controllers, handle)
  )
}

function replayScenario(path: string, id: string): ReplayedItem {
  const area = id.split('-')[0]!
  const difference = differenceOf(path, area)
  return difference === undefined ? { id, area, agrees: true } : { id, area, agrees: false, difference }
}

/** Each scenario is one file. The directory also contains other recordings. */
const IS_SCENARIO = /^(?!feature-gates)[a-z0-9-]+\.json$/

const DECISIONS = 'hpa-decisions.jsonl'

export const replayControllers: Replay = function* (directory) {
  for (const file of readdirSync(directory).sort())
    if (file === DECISIONS) yield* replayDecisions(join(directory, file))
    else if (IS_SCENARIO.test(file)) yield replayScenario(join(directory, file), file.replace(/\.json$/, ''))
}
