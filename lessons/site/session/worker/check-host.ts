/** Gives the checker what a Check of the page can only name: the bundled controllers, and the scene from which it starts. */
import { DESCRIPTIONS } from '#engine/api/descriptions.ts'
import type { SourceHost } from '#engine/check/checks/playback/source.ts'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import { type History, openShared, type ReplayRecording } from '#engine/cluster/history.ts'
import { bundledEnvironment } from '#engine/library/check-controllers.ts'
import { isValidFact } from '#engine/library/facts.ts'
import { isMissingPart } from '#engine/std/part.ts'
import { isScene } from '#exercises/scene-names.ts'
import { fetchDescriptions } from '../../platform/late-texts.ts'
import { loadPart } from '../../platform/parts.ts'
import { fetchExercise } from './exercise-store.ts'
import { initialWorldFor } from './initial-world.ts'

import '#engine/parts/index.ts'

/** The replay is offline: it gets only the responses that the recording contains. */
async function replayStart(start: ReplayRecording): Promise<History | undefined> {
  try {
    const world = initialWorldFor(start)
    const history = world && openShared(start, world, isValidFact)
    return history === 'edited' ? undefined : history
  } catch (error) {
    if (!isMissingPart(error)) throw error
    if (isScene(error.part)) await fetchExercise(error.part)
    else if (error.part === DESCRIPTIONS) await fetchDescriptions()
    else await loadPart(error.part)
    return replayStart(start)
  }
}

let latest: { readonly key: string; readonly history: History | undefined } | undefined

/** The host also serves other sources with the same `start`, such as a fixed one. */
export async function hostFor({ start }: CheckSource): Promise<SourceHost> {
  const environment = bundledEnvironment()
  if (!start) return { environment }
  const key = JSON.stringify(start)
  if (latest?.key !== key) latest = { key, history: await replayStart(start) }
  const { history } = latest
  return { environment, openStart: () => history }
}
