/** The causes for which a workload does not survive a disruption, such as a rollout, a drain or the loss of a node. */

import { HOSTNAME_LABEL, ZONE_LABEL } from '../../api/well-known-names.ts'
import type { Millis } from '../../std/time.ts'

/** A terminating Pod stops listening while requests are still sent to it. */
export interface EarlyShutdown {
  readonly type: 'early-shutdown'
  readonly container: string
  /** The Ingress whose controller sends the requests. Without one, kube-proxy does. */
  readonly ingress: string | undefined
  /** `no-time`: terminationGracePeriodSeconds is 0. `runs-in-image`: a hook that does more than sleep, so its duration is unknown. */
  readonly preStop: 'no-time' | 'none' | 'sleep' | 'runs-in-image'
  /** With `no-time`: a grace period that is not zero, but ends before the sleep of the hook does. */
  readonly cutShortAfter?: Millis
  readonly image: string | undefined
  /** Whether kubefold.yaml says what the image does on SIGTERM. */
  readonly isSigtermKnown: boolean
  /** How long a load balancer goes on sending requests to the Pod, if that is known. */
  readonly endpointDelay?: Millis
}

/** A Pod is Ready before it listens on `port`. */
export interface ReadyTooEarly {
  readonly type: 'ready-too-early'
  readonly container: string
  readonly port: number | undefined
  readonly hasReadinessProbe: boolean
  /** The start-up time of the image, if kubefold.yaml has one. */
  readonly startup: Millis | undefined
}

/** The kubelet kills a container that is still starting, because a probe fails. */
export interface KilledByProbe {
  readonly type: 'killed-by-probe'
  readonly container: string
  readonly probe: 'startupProbe' | 'livenessProbe'
  readonly timeUntilKill: Millis
  /** The start-up time of the image, if kubefold.yaml has one. */
  readonly startup: Millis | undefined
}

/** `container` receives requests while `sidecar`, which it needs for them, does not run. */
export interface SidecarOrder extends Pick<EarlyShutdown, 'image' | 'isSigtermKnown'> {
  readonly type: 'sidecar-exits-first' | 'sidecar-starts-late'
  readonly sidecar: string
  readonly container: string
  /** Only an address in the container's settings says that its requests need the sidecar. */
  readonly isInferred?: boolean
}

/** No probe fails while a container hangs. */
export interface UndetectedHang {
  readonly type: 'undetected-hang'
  readonly container: string
  readonly receivesRequests: boolean
  /** The probe would fail in the end. */
  readonly isProbeSlow?: true
  /** The handler of the probe at fault. It is set if another probe may have failed. */
  readonly handler?: 'httpGet' | 'grpc' | 'exec' | 'tcpSocket' | 'none'
}

/** A container cannot restart while its registry is down, although its node has the image. */
export interface RestartNeedsRegistry {
  readonly type: 'restart-needs-registry'
  readonly container: string
}

/** An outage of the cluster DNS makes all replicas unready, or makes a probe restart `killedContainer`. */
export interface DependsOnDns {
  readonly type: 'depends-on-dns'
  readonly killedContainer?: string
}

export type DomainType = 'node' | 'zone'

export const TOPOLOGY_KEY_OF_DOMAIN: Readonly<Record<DomainType, string>> = {
  node: HOSTNAME_LABEL,
  zone: ZONE_LABEL,
}

export interface SingleReplica {
  readonly type: 'single-replica'
  /** The HorizontalPodAutoscaler whose minReplicas is 1. */
  readonly autoscaler: string | undefined
  /** The manifest sets spec.replicas. */
  readonly declaresReplicas: boolean
  /** It mounts a claim that only one node or Pod can use. */
  readonly hasExclusiveVolume: boolean
  /** Its update strategy stops the Pod before it starts the next. */
  readonly acceptsDowntime: boolean
}

/** What keeps all replicas in one node or zone. `taints`: no node elsewhere accepts the Pods, whatever they select. */
export type Confinement =
  | { readonly by: 'nodeName' | 'nodeSelector' | 'taints' }
  | { readonly by: 'nodeAffinity' | 'podAffinity'; readonly isRequired: boolean }
  | { readonly by: 'shared-claim'; readonly claim: string }

interface CoLocation {
  readonly replicas: number
  readonly domain: { readonly type: DomainType; readonly name: string }
  /** The number of nodes, if kubefold inferred them and other nodes could give another result. */
  readonly inferredNodes: number | undefined
}

export interface ConfinedReplicas extends CoLocation {
  readonly type: 'confined-replicas'
  readonly confinement: Confinement
  /** Its update strategy already accepts downtime, so the finding is only a warning. */
  readonly acceptsDowntime: boolean
}

/** Nothing confines the replicas, but nothing keeps them apart either. */
export interface UnspreadReplicas extends CoLocation {
  readonly type: 'unspread-replicas'
  /** The Pods ask to be spread over such domains, but do not require it. */
  readonly prefersSpreading: boolean
  /** How many replicas share the domain, unless all do. */
  readonly sharing?: number | undefined
}

/** Several PodDisruptionBudgets select one Pod. */
export interface OverlappingBudgets {
  readonly type: 'overlapping-budgets'
  readonly budgets: readonly string[]
}

/** A PodDisruptionBudget allows no disruption although nothing is disrupted. */
export interface StrictBudget {
  readonly type: 'strict-budget'
  readonly budget: string
  readonly field: 'minAvailable' | 'maxUnavailable'
  /** Undefined if the budget sets neither field. */
  readonly value: number | string | undefined
  readonly currentHealthy: number
  readonly expectedPods: number
}

export interface MaxUnavailable {
  /** The number of Pods. */
  readonly pods: number
  /** Set if the manifest gives a percentage, such as `25%`. */
  readonly percentage?: { readonly value: string; readonly ofReplicas: number }
}

export interface RecreateStrategy {
  readonly type: 'recreate-strategy'
  /** It mounts a claim that only one node or Pod can use. */
  readonly hasExclusiveVolume?: true
}

/** A rolling update may remove all Pods at once. */
export interface AllMayBeUnavailable {
  readonly type: 'all-may-be-unavailable'
  /** Only for a Deployment. */
  readonly maxUnavailable: MaxUnavailable | undefined
  /** The workload has a reason to stop its Pod before it starts the next. */
  readonly isExpected: boolean
  /** Some Pods stay, but fewer than a Check expects. */
  readonly keepsSome?: true
  readonly replicas: number
}

/** An apply overwrites the scale that a HorizontalPodAutoscaler has set. */
export interface ReplicasReset {
  readonly type: 'replicas-reset'
  readonly autoscaler: string | undefined
  readonly from: number
  readonly to: number
  /** `spec.replicas` in the manifest. */
  readonly declared: number | undefined
}

/** Why a rollout stops all Pods of a workload at once. */
export type RolloutCause = RecreateStrategy | AllMayBeUnavailable | SingleReplica

export interface QuotaExceeded {
  readonly type: 'quota-exceeded'
  readonly quota: string
  /** The API server's refusal of the Pod. */
  readonly refusal: string
  /** Set if the Pod is the surge of a rolling update: the setting that keeps the old Pods running. */
  readonly surge: MaxUnavailable | undefined
}

/** Another Pod holds a ReadWriteOnce or ReadWriteOncePod volume that the new Pod needs. */
export interface ExclusiveVolume {
  readonly type: 'exclusive-volume'
  readonly claim: string | undefined
  readonly accessMode: string | undefined
  /** The new Pod is on another node and cannot attach the volume. Otherwise it cannot be scheduled. */
  readonly isMultiAttach: boolean
  /** In a rolling update, the new Pod waits for the volume of the old Pod, which waits for the new one. */
  readonly isRollout: boolean
  readonly event: { readonly reason: string | undefined; readonly message: string | undefined }
}

export type SchedulingObstacle =
  | 'anti-affinity'
  | 'host-port'
  | 'topology-spread'
  | 'volume-affinity'
  | 'capacity'
  | 'other'

export interface UnschedulablePod {
  readonly type: 'unschedulable-pod'
  readonly obstacle: SchedulingObstacle
  readonly schedulerMessage: string
  /** Set if the Pod is the surge of a rolling update: the setting that keeps the old Pods running. */
  readonly surge: MaxUnavailable | undefined
  /** The number of nodes, if kubefold inferred them. */
  readonly inferredNodes: number | undefined
}

/** The API server cannot reach an admission webhook whose failurePolicy is Fail. */
export interface WebhookUnavailable {
  readonly type: 'webhook-unavailable'
  readonly webhook: string
  /** The request for a Pod that the API server rejects. */
  readonly request: 'creation' | 'binding' | 'eviction'
  readonly refusal: string
}

/** No more specific cause was found. */
export interface ReplacementsNotReady {
  readonly type: 'replacements-not-ready'
  /** Conditions and Events that report a failure. */
  readonly evidence: readonly string[]
}

export type StallCause =
  | QuotaExceeded
  | ExclusiveVolume
  | UnschedulablePod
  | KilledByProbe
  | WebhookUnavailable
  | ReplacementsNotReady

interface Circumstances {
  /** A drain waits, because this PodDisruptionBudget allows no further eviction until the root cause is removed. */
  readonly waitingBudget?: { readonly name: string | undefined }
  /** After a failure, the workload only runs with fewer replicas until its node returns. That is at most a warning. */
  readonly isOnlyDegraded?: true
}

export type DisruptionCause = Circumstances &
  (
    | EarlyShutdown
    | ReadyTooEarly
    | SidecarOrder
    | UndetectedHang
    | RestartNeedsRegistry
    | SingleReplica
    | ConfinedReplicas
    | UnspreadReplicas
    | OverlappingBudgets
    | StrictBudget
    | RecreateStrategy
    | AllMayBeUnavailable
    | ReplicasReset
    | StallCause
    | DependsOnDns
    | { readonly type: 'unexplained-outage' }
    | { readonly type: 'missing-budget' }
  )
