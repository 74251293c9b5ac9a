/**
 * An act is one thing that a part of Kubernetes does to one object, such as "the scheduler binds this Pod to node-1". A wait is an act
 * that is due, such as a restart after a back-off. Both are plain data without any text. `acts.ts` and `waits.ts` derive them from a
 * run, and the drawing of a cluster shows them.
 */
import { type Key, type KubeObject, keyOf } from '../../api/object.ts'
import type { ProbeKind } from '../../node/kubelet/prober/worker.ts'
import type { Millis } from '../../std/time.ts'

export interface Actor {
  /** `user` is a command in a terminal, and `client` is any other program that calls the API server. */
  readonly role: 'user' | 'client' | 'controller' | 'scheduler' | 'kubelet' | 'proxy'
  /** The name of the controller or client, or the node of a kubelet. */
  readonly name: string
}

export const USER: Actor = { role: 'user', name: 'kubectl' }
export const SCHEDULER: Actor = { role: 'scheduler', name: 'kube-scheduler' }
export const KUBE_PROXY: Actor = { role: 'proxy', name: 'kube-proxy' }
export const kubeletOn = (node: string): Actor => ({ role: 'kubelet', name: node })
export const controllerNamed = (name: string): Actor => ({ role: 'controller', name })

/** The object that an act or a wait concerns. */
export interface Subject {
  readonly kind: string
  readonly key: Key
}

export const subjectOf = (object: KubeObject): Subject => ({ kind: object.kind, key: keyOf(object) })

/** How many Pods a workload had before its controller acted, and how many it should have. */
export interface PodCount {
  readonly found: number
  readonly wanted: number
}

/** What an actor writes to the API server. */
export type Write =
  | { readonly type: 'create'; readonly count?: PodCount | undefined }
  | { readonly type: 'delete'; readonly count?: PodCount | undefined }
  /** A deletion because of a taint, a drain or a preemption. */
  | { readonly type: 'evict' }
  /** The end of a deletion that had to wait, for a grace period or a finalizer. */
  | { readonly type: 'remove' }
  | { readonly type: 'update' }
  | { readonly type: 'scale'; readonly from: number; readonly to: number }
  /** A controller becomes the owner of an object, or stops being it. */
  | { readonly type: 'adopt' | 'release' }
  | { readonly type: 'bind'; readonly node: string }
  | { readonly type: 'find-no-node' }
  | { readonly type: 'bind-volume'; readonly volume: string }
  /** Marks a PersistentVolume as `Released`, because its claim is gone. */
  | { readonly type: 'release-volume' }
  /** A provisioner removes a released PersistentVolume, whose disk it has deleted. */
  | { readonly type: 'delete-volume' }
  /** Lets the deletion of a claim end, because no Pod uses it any more. */
  | { readonly type: 'unprotect-claim' }
  /** Sets the condition `Ready` of a Pod or a node. */
  | { readonly type: 'mark-ready' | 'mark-not-ready' }
  /** Sets the condition `Ready` of a node to `Unknown`, because its heartbeats have stopped. */
  | { readonly type: 'mark-silent' }
  /** Adds a Pod to the ready endpoints of a Service, or takes it out. */
  | { readonly type: 'list-endpoint' | 'unlist-endpoint' }

/** What a kubelet or kube-proxy does on a node. The subject is always a Pod. */
export type NodeAction =
  /** The kubelet learns that a Pod is bound to its node. */
  | { readonly type: 'receive' }
  | { readonly type: 'start' | 'restart'; readonly container: string }
  /** `reason` is what kubectl shows, such as `ErrImagePull`. */
  | { readonly type: 'fail-to-start'; readonly reason: string }
  /** The container has exited by itself, or the kernel has killed it. `reason` is, for example, `Error` or `OOMKilled`. */
  | { readonly type: 'notice-exit'; readonly reason: string }
  | { readonly type: 'probe-pass'; readonly probe: ProbeKind }
  | { readonly type: 'probe-fail'; readonly probe: ProbeKind; readonly failures: number; readonly threshold: number }
  | { readonly type: 'pre-stop' | 'sigterm' | 'sigkill' }
  /** Writes the files of a volume again, because its ConfigMap or Secret has changed. */
  | { readonly type: 'refresh-volume' }
  /** kube-proxy starts or stops sending a Service's new connections to the Pod. */
  | { readonly type: 'route' | 'unroute' }

export type Action = Write | NodeAction

export interface Act {
  readonly at: Millis
  readonly actor: Actor
  readonly action: Action
  readonly subject: Subject
}

export type WaitReason =
  /** For a heartbeat of a node, which is otherwise marked as not ready. */
  | { readonly type: 'heartbeat' }
  /** For the end of a Pod's toleration of a taint, after which the Pod is evicted. */
  | { readonly type: 'toleration' }
  /** For the next probe of a container that has not passed it yet, or has failed it `failures` times in a row. */
  | { readonly type: 'probe'; readonly probe: ProbeKind; readonly failures: number; readonly threshold: number }
  | { readonly type: 'restart-back-off' | 'pull-back-off' }
  /** For a container to end its preStop hook, or to exit after SIGTERM, within the grace period. */
  | { readonly type: 'pre-stop' | 'grace-period' }
  /** For the kubelet's next sync of a Pod, in which it writes a changed ConfigMap or Secret to the Pod's volume. */
  | { readonly type: 'volume-sync' }
  /** For the next attempt to mount a volume, or to set the variables of a container. */
  | { readonly type: 'mount-retry' | 'config-retry' }
  /** For the end of an autoscaler's stabilization window, after which it scales down. */
  | { readonly type: 'stabilization' }
  /** For kube-proxy's next synchronization, in which it learns of changed endpoints. */
  | { readonly type: 'proxy-sync' }

export interface Wait {
  readonly actor: Actor
  readonly reason: WaitReason
  readonly subject: Subject
  readonly since: Millis
  readonly until: Millis
}
