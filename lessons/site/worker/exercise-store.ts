/** The scenes that the worker has loaded, by preset. Each is fetched on first use, in the same way as a lazy part. */
import { part, registerPart } from '../../../engine/std/part.ts'
import type { LoadedExercise } from './exercise.ts'
import { isScene, sceneUrl, sitePathOf } from './scene-names.ts'

/** Undefined if the preset is not that of an exercise or a lesson. Throws `MissingPart` until it has been fetched. */
export const exerciseOf = (preset: string): LoadedExercise | undefined =>
  isScene(preset) ? part<{ readonly loaded: LoadedExercise | undefined }>(preset)().loaded : undefined

export const registerExercise = (preset: string, loaded: LoadedExercise | undefined): void =>
  registerPart(preset, { loaded })

async function download(preset: string): Promise<LoadedExercise | undefined> {
  const path = sitePathOf(preset)
  if (path === undefined) return undefined
  const response = await fetch(sceneUrl(path))
  if (response.status === 404) return undefined
  return (await response.json()) as LoadedExercise
}

export const fetchExercise = async (preset: string): Promise<void> => registerExercise(preset, await download(preset))
