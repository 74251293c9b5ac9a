/** What the worker tells the map, beyond the `Scene`: workloads with their symptoms, and how their connections fare. */
import type { TrafficReason } from '#engine/traffic/graph.ts'
import type { PodView, Scene } from '../../ui/cluster/scene.ts'
import type { TagsById, Topic } from './topics.ts'

export type SymptomType =
  | 'status'
  | 'unschedulable'
  | 'notScheduled'
  | 'notStarted'
  | 'mountFails'
  | 'sandboxFails'
  | 'initWaits'
  | 'readinessFails'
  | 'probeRestarts'
  | 'keepsExiting'
  | 'notReady'
  | 'nodeLost'
  | 'stuckTerminating'
  | 'cannotCreate'
  | 'podsMissing'
  | 'rolloutStalled'
  | 'jobFailed'
  | 'runSkipped'
  | 'claimUnbound'
  | 'noMetrics'
  | 'logConnection'
  | 'logForbidden'
  | 'loginRefused'
  | 'databaseMissing'
  | 'databaseEmpty'
  | 'writesRefused'
  | 'serversDiffer'
  | 'messagesUnread'
  | 'logFile'
  | 'logToken'

/** What a person would see with `kubectl get`, `describe` or `logs`. Its cause is left to the diagnosis. */
export interface Symptom {
  readonly type: SymptomType
  /** A name or a status, which is not translated. */
  readonly detail?: string
  /** The number of Pods that show it. */
  readonly count?: number
}

export interface MapPod extends PodView {
  readonly symptom: Symptom | undefined
  readonly milliCpu: number
  /** The use of CPU as a share of the limit, or else of the request, or else of one core. */
  readonly cpuShare: number
  /** It receives a steady flow of requests. */
  readonly isServing: boolean
}

export interface ObjectName {
  readonly kind: string
  readonly resource: string
  readonly key: string
  readonly name: string
}

/** The Pods of one ReplicaSet, Job or revision. */
export interface PodGroup {
  readonly id: string
  /** The ReplicaSet of a Deployment, or the Job of a CronJob. */
  readonly owner?: ObjectName
  /** Set while a rollout has Pods of several revisions. */
  readonly age?: 'old' | 'new' | undefined
  /** Numbers the ReplicaSets of a Deployment from 0, in the order of their creation. */
  readonly version?: number
  readonly image: string
  readonly pods: readonly MapPod[]
  /** The number of desired Pods that do not exist. */
  readonly missing: number
}

export interface Autoscaler extends ObjectName {
  readonly min: number
  readonly max: number
  /** Percentages of the CPU request. */
  readonly cpu?: number | undefined
  readonly targetCpu?: number | undefined
}

/** An object that a person manages, with its Pods. A Pod that no workload controls is its own. */
export interface Workload extends ObjectName {
  readonly desired: number
  /** For a Job, the Pods that have succeeded. */
  readonly ready: number
  readonly groups: readonly PodGroup[]
  /** The keys of the Services whose selector matches its template or one of its Pods. */
  readonly services: readonly string[]
  readonly symptoms: readonly Symptom[]
  /** The custom resource that owns it. */
  readonly owner?: ObjectName | undefined
  readonly autoscaler?: Autoscaler | undefined
  readonly schedule?: string | undefined
  /** A suspended Job or CronJob, or a paused Deployment. */
  readonly isPaused: boolean
}

export interface NodeDetails {
  readonly name: string
  /** Conditions such as `DiskPressure`. */
  readonly problems: readonly string[]
}

/** An object that runs nothing itself. */
export interface PassiveObject extends ObjectName {
  /** Users and groups are external: Kubernetes has no objects for them. */
  readonly presence: 'stored' | 'missing' | 'external'
  /** A word such as `Bound`. */
  readonly state: string | undefined
}

export interface TopicDetails {
  readonly topic: Topic
  /** Each of the topic's objects has an entry. */
  readonly tags: TagsById
  readonly objects: readonly PassiveObject[]
  /** Between IDs. A broken one names an object, a key or a port that does not exist, or a Gateway that refuses the route. */
  readonly references: readonly { readonly from: string; readonly to: string; readonly isBroken: boolean }[]
}

/** A machine that has no Node object. */
export interface UnjoinedMachine {
  readonly name: string
  readonly address: string
  readonly isPowered: boolean
  readonly runsRuntime: boolean
  readonly runsKubelet: boolean
}

export interface MapObjects {
  readonly scene: Scene
  readonly workloads: readonly Workload[]
  readonly nodes: readonly NodeDetails[]
  readonly unjoined?: readonly UnjoinedMachine[]
  /** Set only for a dump: the nodes that its Pods name, and that are not in it. */
  readonly unreadNodes?: readonly string[]
  /** No control plane has been created yet, so none of its components has failed. */
  readonly isUninitialized?: boolean
  /** The components of the control plane that do not work, although the scene may list them as running. */
  readonly failingComponents: readonly string[]
  /** The sources of traffic, with the hosts to which they send. */
  readonly senders: readonly { readonly name: string; readonly host: string }[]
  /** Set if the map has asked for a topic. */
  readonly details?: TopicDetails | undefined
}

export interface ConnectionFailure {
  readonly reason: TrafficReason
  /** Other connections succeed. */
  readonly isPartial: boolean
  readonly port: number
}

/** The way from a workload to a Service that its settings name, from a Service to a workload, or from an Ingress to a Service. */
export interface Connection {
  /** The IDs of the objects. A host that names no Service has no `to`. */
  readonly from: string
  readonly to: string | undefined
  /** Only for a workload's call: the host, and the key of the Pod from which it was tried. */
  readonly host?: string
  readonly pod?: string
  readonly failure?: ConnectionFailure | undefined
}

/** Whether NetworkPolicies let a workload reach the Pods of a Service, whether or not it calls them. */
export interface Access {
  readonly client: ObjectName
  /** The ID of the Service. */
  readonly to: string
  readonly isAllowed: boolean
}

export interface MapConnections {
  /** Only for the topic of policies. */
  readonly access?: readonly Access[]
  readonly connections: readonly Connection[]
  /** The keys of the Services that NetworkPolicies close to every Pod. */
  readonly isolated: readonly string[]
  /** What the log of a failing container says, or what a database answers, by the ID of a workload or a Service. */
  readonly complaints: readonly (readonly [id: string, symptom: Symptom])[]
}

export const objectId = ({ resource, key }: Pick<ObjectName, 'resource' | 'key'>): string => `${resource} ${key}`

export const serviceId = (key: string): string => objectId({ resource: 'services', key })

export const podId = (key: string): string => objectId({ resource: 'pods', key })

export const namespaceIn = (key: string): string => key.slice(0, Math.max(0, key.indexOf('/')))

export const podsOf = ({ groups }: Pick<Workload, 'groups'>): readonly MapPod[] => groups.flatMap(({ pods }) => pods)

/** A group or a node draws this many Pods, and counts the others. Pods with a symptom are left out last. */
const MAX_DRAWN_PODS = 150

/** The members of a group or a node that are drawn, in their order. Pods with a symptom are left out last. */
export function drawnPods(pods: readonly MapPod[]): readonly MapPod[] {
  const rank = ({ symptom }: MapPod): number => Number(symptom === undefined)
  const drawn = new Set(pods.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_DRAWN_PODS))
  return pods.filter((pod) => drawn.has(pod))
}
