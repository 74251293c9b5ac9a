/**
 * Evaluates a Pod's readiness gates.
 *
 * Upstream: pkg/kubelet/status/generate.go
 */

import type { Pod, PodCondition } from '../../../api/types.generated.ts'

export function unreadyGateMessages(gates: ReadinessGates, conditions: readonly PodCondition[]): string[] {
  const messages: string[] = []
  for (const { conditionType } of gates) {
    const condition = conditions.find(({ type }) => type === conditionType)
    if (!condition) messages.push(`corresponding condition of pod readiness gate "${conditionType}" does not exist.`)
    else if (condition.status !== 'True')
      messages.push(`the status of pod readiness gate "${conditionType}" is not "True", but ${condition.status}`)
  }
  return messages
}

export type ReadinessGates = NonNullable<Pod['spec']['readinessGates']>
