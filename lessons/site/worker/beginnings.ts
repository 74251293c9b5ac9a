/** Creates a stage's initial world, from a preset or from an exercise. */
import { presetWorld } from '../../../engine/cluster/presets/named.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { part } from '../../../engine/std/part.ts'

export const asked = part<typeof import('./asked.ts')>('asked')

const EXERCISE = 'exercise:'

export const presetOfExercise = (id: string): string => EXERCISE + id

/** Undefined if the preset does not exist. */
export const beginningOf = (preset: string, seed: number): World | undefined =>
  preset.startsWith(EXERCISE) ? asked().beginExercise(preset.slice(EXERCISE.length), seed) : presetWorld(preset, seed)
