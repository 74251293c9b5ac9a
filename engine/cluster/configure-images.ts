/**
 * Stores the user's settings for how container images behave on every machine. While there is no machine, the
 * simulation's state (the World) holds them itself. Running containers keep their behavior until they restart.
 */
import type { ImageSettings } from '../images/registry/image-settings.ts'
import { firstSorted, sortedValues } from '../std/sorted.ts'
import { type World, withMachine } from './world.ts'

export const configureImages = (world: World, imageSettings: ImageSettings): World =>
  sortedValues(world.machines).reduce(
    (next, machine) => withMachine(next, machine.name, { ...machine, imageSettings }),
    world.machines.size === 0 ? { ...world, imageSettings } : world,
  )

/** The settings that a new machine gets. */
export const imageSettingsOf = (world: World): ImageSettings | undefined =>
  firstSorted(world.machines)?.[1].imageSettings ?? world.imageSettings
