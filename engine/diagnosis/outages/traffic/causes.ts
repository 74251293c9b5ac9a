/** The causes of an incident with traffic: those of any outage, and those that only load or a longer history can show. */

import type { TrafficPolicyField } from '../../../traffic/graph.ts'
import type { DisruptionCause } from '../causes.ts'
import type { OutageCause } from '../outage.ts'
import type { AutoscalerLimit } from './stages.ts'

type OfProbe = { readonly probe: 'liveness' | 'readiness' | 'startup'; readonly container: string | undefined }

export type TrafficOutageCause =
  /** The Service has ready endpoints, but not on the node at which the connections arrive. */
  | { readonly type: 'local-traffic-policy'; readonly policy: TrafficPolicyField }
  /** The API server refuses the Pods, and neither a webhook nor the limit of a quota is responsible. */
  | { readonly type: 'pods-refused'; readonly fault: 'resource-quota' | 'pod-security' | 'limit-range' | undefined }
  | { readonly type: 'preempted' }
  | { readonly type: 'image-not-pulled'; readonly downRegistry: string | undefined }
  | { readonly type: 'out-of-memory'; readonly container: string }
  /** A command has lowered the replicas. With `isAutoscaled`, it overrode a HorizontalPodAutoscaler. */
  | { readonly type: 'scaled-down'; readonly from: number; readonly to: number; readonly isAutoscaled: boolean }
  | (OfProbe & { readonly type: 'probe-calls-dependency'; readonly dependency: string })
  | (OfProbe & { readonly type: 'probe-waits-for-workers' })
  | AutoscalerLimit
  | { readonly type: 'cpu-limit' | 'cpu-request' | 'scaled-up-late' | 'warming-up' }
  /** The workers of `caller` wait for this workload. */
  | { readonly type: 'overloaded-dependency'; readonly caller: string; readonly lacks: 'cpu' | 'workers' }
  /** These lie in the behaviour of clients, which no manifest describes. */
  | { readonly type: 'too-many-connections' | 'optional-call-hangs' | 'sticky-connections' | 'retry-storm' }

export interface IncidentCause extends OutageCause<DisruptionCause | TrafficOutageCause> {
  /** The title of the workload or Service at which the failure begins. `object` may be another, such as its autoscaler. */
  readonly subject: string
}
