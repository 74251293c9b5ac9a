/** Creates a stage's initial world, from a preset or from an exercise. */
import { presetWorld } from '../../../engine/cluster/presets/presets.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { part } from '../../../engine/std/part.ts'

export const queries = part<typeof import('./queries.ts')>('queries')

const EXERCISE_PREFIX = 'exercise:'

export const presetOfExercise = (id: string): string => EXERCISE_PREFIX + id

/** Undefined if the preset does not exist. */
export const initialWorldOf = (preset: string, seed: number): World | undefined =>
  preset.startsWith(EXERCISE_PREFIX)
    ? queries().createExerciseWorld(preset.slice(EXERCISE_PREFIX.length), seed)
    : presetWorld(preset, seed)
