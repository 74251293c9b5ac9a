/** The cause of a broken run. `checks/causes/` finds it, and the reports, the player and the search for fixes all read it. */

import type { FieldPath } from '../../../api/pod-template.ts'
import type { Cause } from '../../../diagnosis/model/cause.ts'
import type { Edit } from '../../../diagnosis/model/edit.ts'
import type { ObjectReference } from '../../../diagnosis/model/subject.ts'
import type { IncidentCause } from '../../../diagnosis/outages/outage.ts'
import type { MomentSubject, Sentence } from './recorded-run.ts'

/** The causes that the diagnosis cannot know, because they take a condition or the history of a run. */
type OwnCauseType =
  // The violating state
  | 'wrong-field'
  | 'missing-object'
  | 'object-deleted'
  | 'claim-not-retained'
  | 'missing-counterpart'
  | 'unevaluable-condition'
  | 'rbac-grants-access'
  | 'request-not-guarded'
  | 'refused-for-other-reason'
  | 'pod-not-isolated'
  | 'policy-allows-connection'
  | 'host-network'
  | 'data-not-persistent'
  // Lost Pods
  | 'no-spare-replica'
  | 'replica-count'
  | 'lax-budget'
  | 'evicted-by-taint'
  | 'never-restarted'
  | 'unmanaged-pod'
  | 'workload-deleted'
  | 'node-overloaded'
  | 'hasty-rollout'
  | 'needed-server-down'
  | 'injected-restart'
  // Requests
  | 'too-little-capacity'
  | 'unnoticed-failure'
  | 'unready-addresses-published'
  | 'ready-without-serving'
  | 'grace-period-too-short'
  | 'target-port-changed'
  | 'dns-outage'
  | 'slow-network'
  | 'slow-dependency'
  | 'slow-server'
  // Delays
  | 'slow-failover'
  | 'slow-start'
  | 'no-time-to-start'
  | 'long-wait'
  | 'ordered-start'
  | 'control-plane-delay'
  | 'budget-keeps-unhealthy-pod'
  | 'config-changed-in-place'
  | 'new-config-unused'
  | 'leftover-files'
  // Jobs
  | 'job-not-awaited'
  | 'job-replaced'
  | 'backoff-limit-too-low'
  | 'job-blocks-schedule'
  | 'overlapping-jobs'
  | 'finished-jobs-kept'
  | 'frequent-schedule'
  | 'schedule-not-due'
  // Too many Pods, in all or on one node
  | 'rollout-overlap'
  | 'replaced-while-terminating'
  | 'pod-force-deleted'
  | 'stale-kubelet'
  | 'spread-counts-old-pods'
  | 'uneven-placement'
  // Node pools
  | 'scale-down-blocked'
  | 'pool-taint-not-tolerated'
  // Controllers and scripts
  | 'eviction-loop'
  | 'competing-scalers'
  | 'autoscaler-counts-start-up'
  | 'autoscaler-flaps'
  | 'autoscaler-range'
  | 'repeated-creation'
  | 'controller-loses-track'
  | 'step-command-failed'
  | 'command-not-simulated'

export interface RunCause {
  /** `unknown` if none was found. */
  readonly type: Cause['type'] | IncidentCause['cause']['type'] | OwnCauseType
  /** The object to change: the Deployment, and not its Pod. */
  readonly object?: ObjectReference | undefined
  /** It need not exist yet. */
  readonly field?: FieldPath | undefined
  /** The run only suggests it. */
  readonly isLikely?: boolean
  readonly sentence: Sentence
  /** The start of `sentence` that a heading must keep, if that is more than its first sentence. */
  readonly gist?: Sentence | undefined
  /** What `object` does, in a few words for the drawing. Without it, the drawing shows the value of `field`. */
  readonly effect?: Sentence | undefined
  /** Neither this advice nor the remedies below have been tried. */
  readonly cure?: Sentence | undefined
  /** It selects remedies of the catalogue. */
  readonly outage?: IncidentCause
  /** How many replicas `object` needs. That is no edit, because the catalogue withholds replicas from some workloads. */
  readonly enoughReplicas?: number | undefined
  /** Alternative sets of edits, the likeliest first. */
  readonly edits?: readonly (readonly Edit[])[] | undefined
  /** What the player marks beside `object`. */
  readonly subjects?: readonly MomentSubject[]
}
