/** What the explainer of outages takes and gives: the moments of an outage, and a cause with the field to change. */

import type { FieldPath } from '../../api/pod-template.ts'
import type { Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import type { ImageSettings } from '../../images/registry/image-settings.ts'
import type { AnyOutageCause, DisruptionCause } from '../causes/outages/catalogue.ts'
import type { DomainType } from '../causes/outages/domains.ts'
import type { KnownWorkload } from '../lookup/stored-workload.ts'
import type { ObjectReference } from '../model/subject.ts'

/** The cluster at one instant, and the Pods that the workload has in it. */
export interface Moment {
  readonly world: World
  readonly pods: readonly Pod[]
}

export interface WorkloadOutage {
  readonly workload: KnownWorkload
  /** Just before the disruption. */
  readonly before: Moment
  /** When the symptom is judged. */
  readonly after: Moment
  /** The UIDs of all Pods that the workload has had in between. */
  readonly podUids: ReadonlySet<string>
  readonly images: Pick<ImageSettings, 'rules' | 'assumed'>
  /** The `spec.replicas` that the manifest itself sets. */
  readonly declaredReplicas?: number | undefined
  /** The number of nodes, if kubefold chose them because the user did not describe them. */
  readonly inferredNodes?: number | undefined
}

/** The nodes that fail, or are drained, together. */
export interface Domain {
  readonly type: DomainType
  readonly name: string
  readonly nodes: readonly string[]
}

export interface OutageCause<Cause = DisruptionCause> {
  readonly cause: Cause
  /** The object to change: the workload, or one beside it, such as its PodDisruptionBudget. */
  readonly object: ObjectReference
  /** It need not exist yet. It is empty if no single field of the object is responsible. */
  readonly field: FieldPath
}

/** The cause of an incident with traffic. */
export interface IncidentCause extends OutageCause<AnyOutageCause> {
  /** The title of the workload or Service at which the failure begins. `object` may be another, such as its autoscaler. */
  readonly subject: string
}

type Location = Omit<OutageCause, 'cause'>

export const atWorkload = ({ resource, kind, namespace, name }: KnownWorkload, ...field: FieldPath): Location => ({
  object: { resource, kind, namespace, name },
  field,
})

export const atPodSpec = (workload: KnownWorkload, ...field: FieldPath): Location =>
  atWorkload(workload, ...workload.specPath, ...field)
