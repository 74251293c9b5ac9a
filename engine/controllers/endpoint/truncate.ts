/**
 * Truncates an Endpoints object that is over capacity.
 *
 * Upstream: pkg/controller/endpoint/endpoints_controller.go (truncateEndpoints)
 */
import type { Subset } from './subsets.ts'

const cut = <T>(list: readonly T[] | undefined, most: number): readonly T[] | undefined =>
  list === undefined || most <= 0 ? undefined : list.slice(0, most)

/** Keeps at most `limit` addresses, ready ones first. */
export function truncate(subsets: readonly Subset[], most: number): readonly Subset[] {
  let left = most
  const ready = subsets.map(({ addresses }) => {
    const kept = cut(addresses, left)
    left -= kept?.length ?? 0
    return kept
  })
  return subsets.map(({ notReadyAddresses, ports }, i) => {
    const waiting = cut(notReadyAddresses, left)
    left -= waiting?.length ?? 0
    return {
      ...(ready[i] && { addresses: ready[i] }),
      ...(waiting && { notReadyAddresses: waiting }),
      ...(ports && { ports }),
    }
  })
}
