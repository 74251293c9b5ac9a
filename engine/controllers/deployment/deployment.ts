/**
 * The Deployment fields that the controller reads, with helpers for surge, availability and revisions.
 *
 * Upstream: staging/src/k8s.io/api/apps/v1/types.go, pkg/controller/deployment/util/deployment_util.go
 */

import type { KubeObject } from '../../api/object.ts'
import type { LabelSelector } from '../../api/selector.ts'
import { REVISION_ANNOTATION } from '../../api/well-known-names.ts'
import { memoize, memoizeByString } from '../../std/cache.ts'
import { instantOf } from '../../std/time.ts'
import type { PodTemplate, ReplicaSet } from '../replicaset/replicaset.ts'

export interface DeploymentCondition {
  readonly type: string
  readonly status: string
  readonly lastUpdateTime: string
  readonly lastTransitionTime: string
  readonly reason: string
  readonly message: string
}

export interface DeploymentStatus {
  readonly observedGeneration?: number
  readonly replicas?: number
  readonly updatedReplicas?: number
  readonly readyReplicas?: number
  readonly availableReplicas?: number
  readonly unavailableReplicas?: number
  readonly terminatingReplicas?: number
  readonly conditions?: readonly DeploymentCondition[]
  readonly collisionCount?: number
}

export interface Deployment extends KubeObject {
  readonly spec: {
    readonly replicas: number
    readonly minReadySeconds?: number
    readonly paused?: boolean
    readonly progressDeadlineSeconds?: number
    readonly revisionHistoryLimit?: number
    readonly selector: LabelSelector
    readonly strategy: {
      readonly type?: string
      readonly rollingUpdate?: { readonly maxSurge?: number | string; readonly maxUnavailable?: number | string }
    }
    readonly template: PodTemplate
  }
  readonly status: DeploymentStatus
}

export const DEPLOYMENTS = 'deployments.apps'
export const REPLICA_SETS = 'replicasets.apps'

/** Resolves an integer or a percentage of `total`. */
function scaled(value: number | string | undefined, total: number, round: (share: number) => number): number {
  if (typeof value !== 'string') return value ?? 0
  return round((Number.parseInt(value, 10) * total) / 100)
}

interface Fenceposts {
  readonly surge: number
  readonly unavailable: number
}

/**
 * `maxSurge` rounds up and `maxUnavailable` down. If both are zero, one Pod may be unavailable, so that the rollout can
 * progress.
 */
const resolveFenceposts = memoize((spec: Deployment['spec']): Fenceposts => {
  if (isRecreate(spec)) return { surge: 0, unavailable: 0 }
  const { maxSurge, maxUnavailable } = spec.strategy.rollingUpdate ?? {}
  const surge = scaled(maxSurge, spec.replicas, Math.ceil)
  const unavailable = scaled(maxUnavailable, spec.replicas, Math.floor)
  return { surge, unavailable: surge === 0 && unavailable === 0 ? 1 : unavailable }
})

const isRecreate = ({ strategy }: Deployment['spec']): boolean => strategy.type === 'Recreate'

export const usesRecreate = ({ spec }: Deployment): boolean => isRecreate(spec)

export const maxSurge = (deployment: Deployment): number => resolveFenceposts(deployment.spec).surge

export const maxUnavailable = (deployment: Deployment): number =>
  Math.min(resolveFenceposts(deployment.spec).unavailable, deployment.spec.replicas)

export const maxReplicas = (deployment: Deployment): number => deployment.spec.replicas + maxSurge(deployment)

export const minAvailable = (deployment: Deployment): number => deployment.spec.replicas - maxUnavailable(deployment)

/** MaxInt32, which means no limit in these fields. */
export const NO_LIMIT = 2_147_483_647

export const hasDeadline = ({ spec }: Deployment): boolean =>
  spec.progressDeadlineSeconds !== undefined && spec.progressDeadlineSeconds !== NO_LIMIT

export const sumOf = (
  replicaSets: readonly ReplicaSet[],
  count: (replicaSet: ReplicaSet) => number | undefined,
): number => replicaSets.reduce((sum, replicaSet) => sum + (count(replicaSet) ?? 0), 0)

export const specReplicas = ({ spec }: ReplicaSet): number => spec.replicas
export const availableReplicasOf = ({ status }: ReplicaSet): number => status.availableReplicas ?? 0

export const isActive = ({ spec }: ReplicaSet): boolean => spec.replicas > 0

const createdAt = ({ metadata }: KubeObject): number => instantOf(metadata.creationTimestamp) ?? 0

const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

export const oldestFirst = (a: ReplicaSet, b: ReplicaSet): number =>
  createdAt(a) - createdAt(b) || compareText(a.metadata.name, b.metadata.name)

export const INTEGER = /^[+-]?\d+$/

/** NaN if the text is not an integer. */
const parseInteger = memoizeByString((text) => (INTEGER.test(text) ? Number(text) : Number.NaN))

/** The number in an annotation, if there is one. */
export function annotatedNumber({ metadata }: KubeObject, annotation: string): number | undefined {
  const number = parseInteger(metadata.annotations?.[annotation] ?? '')
  return Number.isNaN(number) ? undefined : number
}

/** Users can write this annotation, so it is parsed as a 64-bit integer. */
export function revisionOf({ metadata }: KubeObject): bigint {
  const text = metadata.annotations?.[REVISION_ANNOTATION]
  return text !== undefined && INTEGER.test(text) ? BigInt(text) : 0n
}
