/** Creates a stage's initial world, from a preset or from an exercise. */
import type { Shared } from '../../../engine/cluster/history.ts'
import { presetWorld } from '../../../engine/cluster/presets/presets.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { part } from '../../../engine/std/part.ts'
import { EXERCISE_PREFIX, exercisesWith } from './exercise-store.ts'
import type { StageOrigin } from './messages.ts'

export const queries = part<typeof import('./queries.ts')>('queries')

export const presetOfExercise = (id: string): string => EXERCISE_PREFIX + id

function worldOfExercise(id: string, seed: number): World | undefined {
  const loaded = exercisesWith(id).get(id)
  return loaded && queries().exerciseWorld(loaded, seed)
}

/** Undefined if the preset does not exist. */
export function initialWorldOf(preset: string, seed: number, manifests?: StageOrigin['manifests']): World | undefined {
  const world = preset.startsWith(EXERCISE_PREFIX)
    ? worldOfExercise(preset.slice(EXERCISE_PREFIX.length), seed)
    : presetWorld(preset, seed)
  return world && manifests ? queries().withManifests(world, manifests) : world
}

const bundled = part<typeof import('../../../engine/library/check-controllers.ts')>('controllers')

/** The world from which a record replays. Undefined if the page lacks its preset or one of its controllers. */
export function initialWorldFor(shared: Shared, manifests?: StageOrigin['manifests']): World | undefined {
  const world = initialWorldOf(shared.preset, shared.seed, manifests)
  if (!world || !shared.controllers) return world
  const { names, start } = bundled().checkControllers()
  const wanted = [...new Set(shared.controllers)]
  return wanted.every((name) => names.includes(name)) ? start(world, wanted) : undefined
}
