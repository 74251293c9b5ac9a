/**
 * The result of `kubefold check --base` for one application: how it differs from the base. It is plain data, and never
 * holds the value of a Secret.
 */
import type { Millis } from '../../../std/time.ts'
import type { ToolName } from '../applications/delivery.ts'
import type { Place } from '../findings/finding.ts'
import type { ReplicaSeries } from '../runs/scenario-result.ts'

/** The revision that a change is compared with. */
export interface BaseInfo {
  /** `cluster`: no base was named, and the change is that from the live objects of `--context` or a snapshot. */
  readonly type: 'git' | 'folder' | 'dump' | 'cluster'
  /** As the user typed it. */
  readonly name: string
  /** The merge base with HEAD. */
  readonly commit?: string
}

export interface FieldChange {
  /** `spec.template.spec.containers[web].image`, `data[app.conf] line 12`, `spec.template.spec.containers[web].env (order)` */
  readonly path: string
  /** One line of text. Absent if the field is added, or if the value is secret. */
  readonly before?: string
  /** Absent if the field is removed, or if the value is secret. */
  readonly after?: string
  readonly change: 'added' | 'removed' | 'changed'
  /** Its values are not shown. */
  readonly isSecret?: true
  /** It is one of the values that a HelmRelease or an Application gives to its chart, or a variable. These are never shown, so `isSecret` is set too. */
  readonly isChartValue?: true
  /** A label that only carries the version of the chart or the application. These come last, and a report may fold them. */
  readonly isVersionLabel?: true
}

export interface ObjectChange {
  /** `Deployment default/web` */
  readonly object: string
  /** `replace`: deleted and created again. `leave`: no longer in the input, but it stays in the cluster. */
  readonly action: 'create' | 'update' | 'replace' | 'delete' | 'leave'
  /** In the base for `delete` and `leave`. */
  readonly place: Place
  /** Empty unless the action is `update` or `replace`. */
  readonly fields: readonly FieldChange[]
  /** How many more fields change. */
  readonly omittedFields?: number
  /** For a hook, when it runs: `pre-upgrade`. A hook that only runs again is not listed. */
  readonly hook?: string
  /** The API server or the tool refuses this change. */
  readonly isRejected?: true
  /** The tool does not apply this change, as with the CRDs of a chart. */
  readonly isSkipped?: true
  /** Why it is left behind, replaced or skipped. */
  readonly reason?: string
}

/** A workload whose Pods the change replaces. */
export interface Restart {
  readonly workload: string
  readonly pods: number
  /** `its Pod template changes` */
  readonly reason: string
}

/** The resource requests of an application, added up. */
export interface Requests {
  readonly milliCpu: number
  readonly memoryBytes: number
  readonly storageBytes: number
}

export interface ConnectionChange {
  readonly change: 'opened' | 'closed'
  /** `Deployment default/web`, `outside the cluster` */
  readonly from: string
  readonly to: string
  /** `5432/TCP` */
  readonly ports: readonly string[]
  /** The object that decides it: `NetworkPolicy default/db`. */
  readonly cause?: string
  /** For a closed connection, the setting that still names its address: `variable DB_URL of container "web"`. */
  readonly usedBy?: string
}

export interface PermissionChange {
  readonly change: 'granted' | 'removed'
  /** `ServiceAccount default/web` */
  readonly subject: string
  readonly verbs: readonly string[]
  /** `secrets`, `deployments.apps/scale`, `configmaps "settings"`, `/metrics` */
  readonly resource: string
  /** Absent for the whole cluster. */
  readonly namespace?: string
}

export interface ChangePlan {
  readonly objects: readonly ObjectChange[]
  readonly restarts: readonly Restart[]
  readonly requests: { readonly before: Requests; readonly after: Requests }
  readonly connections: readonly ConnectionChange[]
  readonly permissions: readonly PermissionChange[]
}

export interface ChangeResult {
  /** An `unchanged` application is not simulated, and has no plan. */
  readonly status: 'added' | 'changed' | 'removed' | 'unchanged'
  readonly tool: ToolName
  readonly plan?: ChangePlan
  /** Objects could not be rendered in one of the revisions, or read from the cluster. What happens to them is unknown, and the plan leaves them out. */
  readonly isIncomplete?: true
  /** Simulated time from the first write until the cluster was steady again. Absent if that never happened, or nothing was simulated. */
  readonly duration?: Millis
  readonly availability?: readonly ReplicaSeries[]
}
