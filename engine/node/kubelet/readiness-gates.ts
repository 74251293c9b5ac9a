/**
 * Evaluates a Pod's readiness gates.
 *
 * Upstream: pkg/kubelet/status/generate.go
 */
import type { PodCondition } from '../../api/types.generated.ts'
import type { ReadinessGates } from './pod-conditions.ts'

export function gateComplaints(gates: ReadinessGates, conditions: readonly PodCondition[]): string[] {
  const complaints: string[] = []
  for (const { conditionType } of gates) {
    const condition = conditions.find(({ type }) => type === conditionType)
    if (!condition) complaints.push(`corresponding condition of pod readiness gate "${conditionType}" does not exist.`)
    else if (condition.status !== 'True')
      complaints.push(`the status of pod readiness gate "${conditionType}" is not "True", but ${condition.status}`)
  }
  return complaints
}
