/**
 * Truncates an Endpoints object that is over capacity.
 *
 * Upstream: pkg/controller/endpoint/endpoints_controller.go (truncateEndpoints)
 */
import type { Subset } from './subsets.ts'

const cut = <T>(list: readonly T[] | undefined, limit: number): readonly T[] | undefined =>
  list === undefined || limit <= 0 ? undefined : list.slice(0, limit)

/** Keeps at most `limit` addresses, ready ones first. */
export function truncate(subsets: readonly Subset[], limit: number): readonly Subset[] {
  let remaining = limit
  const ready = subsets.map(({ addresses }) => {
    const retained = cut(addresses, remaining)
    remaining -= retained?.length ?? 0
    return retained
  })
  return subsets.map(({ notReadyAddresses, ports }, i) => {
    const notReady = cut(notReadyAddresses, remaining)
    remaining -= notReady?.length ?? 0
    return {
      ...(ready[i] && { addresses: ready[i] }),
      ...(notReady && { notReadyAddresses: notReady }),
      ...(ports && { ports }),
    }
  })
}
