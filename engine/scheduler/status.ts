/**
 * The status with which a plugin rejects a node. The reasons match upstream's, because users read them in
 * FailedScheduling events.
 *
 * Upstream: staging/src/k8s.io/kube-scheduler/framework (Status), pkg/scheduler/framework/types.go (FitError)
 */
export interface FilterFailure {
  readonly reasons: readonly string[]
  /** UnschedulableAndUnresolvable: preemption would not help. */
  readonly unresolvable: boolean
  /** A plugin error. The Pod is retried after a backoff. */
  readonly error?: string
}

export const unschedulable = (...reasons: readonly string[]): FilterFailure => ({ reasons, unresolvable: false })

export const unresolvable = (...reasons: readonly string[]): FilterFailure => ({ reasons, unresolvable: true })

export const isFilterFailure = (value: unknown): value is FilterFailure =>
  typeof value === 'object' && value !== null && 'reasons' in value && 'unresolvable' in value

const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/** For example `1 node(s) were unschedulable, 2 Insufficient cpu`, sorted as strings. */
export function formatReasonCounts(counts: ReadonlyMap<string, number>): string {
  const lines = [...counts].map(([reason, count]) => `${count} ${reason}`)
  return lines.sort(byText).join(', ')
}

export function countReasons(counts: Map<string, number>, failure: FilterFailure, times: number): void {
  if (times > 0) for (const reason of failure.reasons) counts.set(reason, (counts.get(reason) ?? 0) + times)
}

/** `0/3 nodes are available: 3 Insufficient cpu.` */
export function formatNoNodesAvailable(nodes: number, reasons: string): string {
  const prefix = `0/${nodes} nodes are available:`
  return reasons ? `${prefix} ${reasons}.` : prefix
}
