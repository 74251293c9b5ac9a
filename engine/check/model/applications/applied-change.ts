/**
 * An `AppliedChange` is the change of one application from its old to its new revision, after it was applied to a
 * simulated cluster. The list of changes and the findings of `kubefold check --base` are computed from it.
 */
import type { World } from '../../../cluster/world.ts'
import type { Millis } from '../../../std/time.ts'
import type { Manifest } from '../objects/manifest.ts'
import type { DeliveryResult } from './delivered.ts'
import type { DeliveryTool } from './delivery.ts'

/** The old or the new revision of the application. */
export interface RevisionState {
  /** What the deployment tool (kubectl, Helm, Flux or Argo CD) sent for this operation, including hooks. */
  readonly manifests: readonly Manifest[]
  /** The state of the simulated cluster once it has settled. With `--static` it has no nodes and no Pods. */
  readonly world: World
}

export interface AppliedChange {
  /** It has no manifests if the application is added. */
  readonly before: RevisionState
  /** It has no manifests if the application is removed. If the deployment failed midway, the cluster holds only some of them. */
  readonly after: RevisionState
  /** The deployment tool, and the steps with which it deploys the application. */
  readonly delivery: DeliveryTool
  /** The outcome of those steps: what was applied, deleted or left behind, and what failed. */
  readonly deliveryResult: DeliveryResult
  /** The other objects in the cluster, in the new revision: those of other applications and of `cluster.existing` in `kubefold.yaml`. */
  readonly otherClusterObjects: readonly Manifest[]
  /** The same in the old revision. */
  readonly otherClusterObjectsBefore?: readonly Manifest[]
  /** From the first write until the cluster was steady, if it became steady. */
  readonly duration?: Millis | undefined
  /** Whether the manifests were only applied to the API server, without simulating nodes or Pods. */
  readonly isStatic: boolean
}
