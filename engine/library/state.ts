/** The one mutable cell behind a `Cluster`. */
import type { World } from '../cluster/world.ts'

export interface State {
  world: World
}
