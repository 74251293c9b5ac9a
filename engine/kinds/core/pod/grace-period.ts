/**
 * The grace period of a Pod deletion. An unscheduled or terminated Pod is deleted immediately.
 *
 * Upstream: pkg/registry/core/pod/strategy.go (CheckGracefulDelete)
 */

import type { Pod } from '../../../api/types.generated.ts'
import { isTerminalPhase } from './pod-state.ts'

export function podGracePeriod({ spec, status }: Pod, requested: number | undefined): number {
  const period = requested ?? spec?.terminationGracePeriodSeconds ?? 30
  if (!spec?.nodeName || isTerminalPhase(status?.phase)) return 0
  return period < 0 ? 1 : period
}
