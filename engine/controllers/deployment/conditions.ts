/**
 * Deployment conditions. A new reason updates `lastUpdateTime`, a new status also updates `lastTransitionTime`, and an
 * unchanged reason updates neither.
 *
 * Upstream: pkg/controller/deployment/util/deployment_util.go
 */
import { type Millis, timestamp } from '../../std/time.ts'
import type { DeploymentCondition, DeploymentStatus } from './deployment.ts'

export type ConditionType = 'Available' | 'Progressing' | 'ReplicaFailure'

export const findCondition = ({ conditions }: DeploymentStatus, type: ConditionType): DeploymentCondition | undefined =>
  conditions?.find((condition) => condition.type === type)

export function newCondition(
  type: ConditionType,
  status: 'True' | 'False' | 'Unknown',
  reason: string,
  message: string,
  now: Millis,
): DeploymentCondition {
  const time = timestamp(now)
  return { type, status, lastUpdateTime: time, lastTransitionTime: time, reason, message }
}

export function withoutCondition(status: DeploymentStatus, type: ConditionType): DeploymentStatus {
  if (!findCondition(status, type)) return status
  const conditions = status.conditions!.filter((condition) => condition.type !== type)
  const { conditions: _, ...rest } = status
  return conditions.length > 0 ? { ...rest, conditions } : rest
}

const NO_CONDITIONS: readonly DeploymentCondition[] = []

/** Replaces the condition of the same type, moving it to the end. */
export function putLast(status: DeploymentStatus, condition: DeploymentCondition): DeploymentStatus {
  const others = (status.conditions ?? NO_CONDITIONS).filter(({ type }) => type !== condition.type)
  return { ...status, conditions: [...others, condition] }
}

/** Returns the same object if the condition's status and reason are unchanged. */
export function withCondition(status: DeploymentStatus, condition: DeploymentCondition): DeploymentStatus {
  const current = findCondition(status, condition.type as ConditionType)
  if (current?.status !== condition.status) return putLast(status, condition)
  if (current.reason === condition.reason) return status
  return putLast(status, { ...condition, lastTransitionTime: current.lastTransitionTime })
}

/** Like `withCondition`, but builds the condition only if it changed. */
export function ensureCondition(
  status: DeploymentStatus,
  type: ConditionType,
  outcome: 'True' | 'False' | 'Unknown',
  reason: string,
  message: string,
  now: Millis,
): DeploymentStatus {
  const current = findCondition(status, type)
  if (current?.status === outcome && current.reason === reason) return status
  return withCondition(status, newCondition(type, outcome, reason, message, now))
}
