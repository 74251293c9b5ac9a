/**
 * The grace period of a Pod deletion. An unscheduled or terminated Pod is deleted immediately.
 *
 * Upstream: pkg/registry/core/pod/strategy.go (CheckGracefulDelete)
 */

import type { Pod } from '../../../api/types.generated.ts'
import { isTerminalPhase } from './pod-state.ts'

export function podGracePeriod({ spec, status }: Pod, asked: number | undefined): number {
  const wanted = asked ?? spec?.terminationGracePeriodSeconds ?? 30
  if (!spec?.nodeName || isTerminalPhase(status?.phase)) return 0
  return wanted < 0 ? 1 : wanted
}
