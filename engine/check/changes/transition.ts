/**
 * A Transition is the change of one application from its old to its new revision, after it was applied to a simulated cluster. The plan
 * and the findings are computed from it. An application is a set of manifests that is deployed together, such as a Helm release.
 */
import type { World } from '../../cluster/world.ts'
import type { Millis } from '../../std/time.ts'
import type { Delivered } from '../delivery/delivered.ts'
import type { Delivery } from '../delivery/delivery.ts'
import type { Manifest } from '../manifests/manifest.ts'

export interface Side {
  /** What the tool sent, as it was rendered for this operation and without substitutes. Hooks are included. */
  readonly manifests: readonly Manifest[]
  /** The steady cluster. With `--static` it has no nodes and no Pods. */
  readonly world: World
}

export interface Transition {
  /** It has no manifests if the application is added. */
  readonly before: Side
  /** It has no manifests if the application is removed. If the tool gave up, the world holds only a part of them. */
  readonly after: Side
  readonly delivery: Delivery
  readonly delivered: Delivered
  /** The objects of the environment's other applications and of `cluster.existing`, in the new revision. */
  readonly neighbours: readonly Manifest[]
  /** The same in the old revision. */
  readonly earlierNeighbours?: readonly Manifest[]
  /** From the first write until the cluster was steady, if it became steady. */
  readonly duration?: Millis | undefined
  readonly isStatic: boolean
}
