/** The exercises that the worker has loaded. Each is fetched on first use, in the same way as a lazy part. */
import { part, registerPart } from '../../../engine/std/part.ts'
import type { Exercises, LoadedExercise } from './exercise.ts'

export const EXERCISE_PREFIX = 'exercise:'

/** Holds the exercise with this id, or nothing if there is none. Throws `MissingPart` until it has been fetched. */
export const exercisesWith = (id: string): Exercises => part<Exercises>(EXERCISE_PREFIX + id)()

export const registerExercise = (id: string, loaded: LoadedExercise | undefined): void =>
  registerPart(EXERCISE_PREFIX + id, new Map(loaded ? [[id, loaded]] : []))

/** The id may come from a share link, so it is checked before it becomes part of a URL. */
async function download(id: string): Promise<LoadedExercise | undefined> {
  if (!/^[\w-]+\/[\w-]+$/.test(id)) return undefined
  const response = await fetch(`${import.meta.env.BASE_URL.replace(/\/$/, '')}/exercises/${id}.json`)
  if (response.status === 404) return undefined
  return (await response.json()) as LoadedExercise
}

export const fetchExercise = async (id: string): Promise<void> => registerExercise(id, await download(id))
