/**
 * Fetches and caches scenes in the web worker. Each scene is registered as a part, which is a lazily loaded module
 * whose getter throws until it is loaded.
 */
import { lazyPart, registerPart } from '#engine/std/part.ts'
import { isScene, sitePathOf, variantOf } from '#exercises/scene-names.ts'
import { readJson } from '../../platform/read-json.ts'
import { sceneUrl } from '../../platform/scene-url.ts'
import type { LoadedExercise } from './exercise.ts'

export const drills = lazyPart<typeof import('./drill-cluster.ts')>('drills')

/** Undefined if the preset is not that of an exercise or a lesson. Throws `MissingPart` until it has been fetched. */
export const exerciseOf = (preset: string): LoadedExercise | undefined =>
  isScene(preset) ? lazyPart<{ readonly loaded: LoadedExercise | undefined }>(preset)().loaded : undefined

export const registerExercise = (preset: string, loaded: LoadedExercise | undefined): void =>
  registerPart(preset, { loaded })

async function download(preset: string): Promise<LoadedExercise | undefined> {
  const path = sitePathOf(preset)
  if (path === undefined) return undefined
  const response = await fetch(sceneUrl(path))
  if (response.status === 404) return undefined
  const file = await readJson<LoadedExercise>(response)
  // Only exams have variants, so a lesson does not load the code for them.
  return variantOf(preset) === 0
    ? file
    : (await import('#engine/grading/resolve-preset.ts')).resolvePreset(preset, () => file)
}

export const fetchExercise = async (preset: string): Promise<void> => registerExercise(preset, await download(preset))
