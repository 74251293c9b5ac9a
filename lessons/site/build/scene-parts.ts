/**
 * Predicts the parts of the engine that a scene needs while it is built, so that the worker can download them together.
 * A part that is not predicted is loaded when it is needed.
 */
import type { Exercise } from '#engine/grading/exercise.ts'

export function partsOfScene({ addOns, bare, command, controlPlanes, onNodes, scene }: Exercise): readonly string[] {
  const runsCommands = command !== '' || Object.keys(onNodes).length > 0
  const hasControlPlane = bare || controlPlanes > 0
  const runsPrograms = hasControlPlane || runsCommands || addOns.length > 0
  const isNeeded = {
    uncommon: runsPrograms || scene.length > 0,
    network: runsPrograms,
    programs: runsPrograms,
    'control-plane': hasControlPlane,
    host: runsCommands,
    extras: controlPlanes > 0 && runsCommands,
  }
  return Object.entries(isNeeded).flatMap(([part, needed]) => (needed ? [part] : []))
}

/** The parts that the add-ons of the preset `laptop` need. */
export const LAPTOP_PARTS: readonly string[] = ['terminal', 'programs', 'network', 'uncommon']
