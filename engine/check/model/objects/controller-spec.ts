/** Reads the settings of a workload's controller, which are outside its Pod template. */
import type { KubeObject } from '../../../api/object.ts'
import type { DeploymentSpec, JobSpec, StatefulSetSpec } from '../../../api/types.generated.ts'

/** Each kind has only some of these fields. Those of a DaemonSet and a ReplicaSet are among them. */
export type ControllerSpec = Partial<DeploymentSpec & StatefulSetSpec & JobSpec>

/** The object must be decoded or stored. For a manifest as it is written, use `asWritten`. */
export const controllerSpecOf = (object: KubeObject): ControllerSpec =>
  (object as KubeObject & { readonly spec?: ControllerSpec }).spec ?? {}
