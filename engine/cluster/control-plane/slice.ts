/**
 * A control plane that runs on machines of its own cluster, as kubeadm makes it. What the containers of its Pods do is done by the rest of the
 * world; here is kept which of them run, how the members of etcd stand to one another, and who leads where only one may work.
 */
import type { Members } from '../../etcd/raft/group.ts'
import type { RaftFact } from '../../etcd/raft/member.ts'
import type { Store } from '../../etcd/store.ts'
import type { Encryption } from '../../images/server-files.ts'
import type { Sorted } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'

/** Of several copies of these only one works: the one that holds the Lease of this name. */
export type Elected = 'kube-controller-manager' | 'kube-scheduler'

export type Component = 'etcd' | 'kube-apiserver' | Elected

/** The components that run on a machine. Each start is another life: nobody remembers the one before. */
export type Running = Partial<Readonly<Record<Component, string>>>

export interface Holder {
  readonly machine: string
  readonly life: string
  readonly since: Millis
}

export interface Leadership {
  /** Undefined until somebody has ever led. */
  readonly holder?: Holder
  /** Since when nobody renews the Lease; null while somebody does. */
  readonly freeSince: Millis | null
}

export interface OwnKey {
  readonly value: string
  /** Revisions. */
  readonly created: number
  readonly modified: number
  /** How often it was written. */
  readonly version: number
}

export type OwnKeys = Sorted<OwnKey>

export interface Snapshot {
  readonly store: Store
  readonly keys?: Sorted<OwnKeys>
}

/** What is known of the room that etcd takes, beside what is in it. */
export interface Space {
  /** Older revisions are forgotten. */
  readonly compacted: number
  /** Values of people's own that were replaced or removed since. */
  readonly garbage: number
  /** How large the members' files were when they were largest. */
  readonly files: Sorted<number>
  /** The member that has no room left. */
  readonly alarm?: string
}

export interface ControlPlane {
  /** By machine. */
  readonly etcd: Members
  readonly running: Sorted<Running>
  readonly leaders: Readonly<Record<Elected, Leadership>>
  /** The latest revision that is in the log. */
  readonly logged: number
  /** What people keep in etcd beside the cluster, as each member has it. */
  readonly keys?: Sorted<OwnKeys>
  /** What was stored when snapshots were made, by their sums. */
  readonly snapshots?: Sorted<Snapshot>
  readonly space?: Space
  /** How API servers have kept what is secret, and after which revisions. */
  readonly encryption?: readonly { readonly since: number; readonly how: readonly Encryption[] }[]
  /** The data directory that was restored last, and from which snapshot. */
  readonly restored?: string
  /** The API servers' addresses, as the Service `kubernetes` leads to them. */
  readonly endpoints: readonly string[]
  /** When they are written next; in the past when nothing is to be written. */
  readonly endpointsDue: Millis
}

export type ControlPlaneEvent =
  /** Everything is in place, and the machines take over. */
  | { readonly type: 'kubeadm/finished'; readonly machines: readonly string[] }
  | { readonly type: 'etcd/happened'; readonly member: string; readonly fact: RaftFact }
  /** It has written this to its log. */
  | { readonly type: 'etcd/said'; readonly member: string; readonly text: string }
  /** Somebody may take a Lease that nobody has renewed since. */
  | { readonly type: 'lease/expired'; readonly lease: Elected; readonly since: Millis }
  | { readonly type: 'endpoints/due' }

export interface ControlPlaneFact {
  readonly type: 'control-plane/happened'
  readonly event: ControlPlaneEvent
}
