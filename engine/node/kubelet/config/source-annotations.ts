/**
 * The annotations that the kubelet adds to its own copy of a Pod. The API server never has them, but the downward API
 * and the kubelet's /pods endpoint show them.
 *
 * Upstream: pkg/kubelet/config/config.go
 * Left out: the fraction of a second in `config.seen`, and its new value after a kubelet restart.
 */

import type { Pod } from '../../../api/types.generated.ts'
import { CONFIG_SEEN_ANNOTATION, CONFIG_SOURCE_ANNOTATION } from '../../../api/well-known-names.ts'

/** The Pod's annotations, with its source and the time when it was assigned to the node. A static Pod has its own. */
export function annotationsWithSource({ metadata, status }: Pod): Readonly<Record<string, string>> {
  const scheduled = status?.conditions?.find(({ type }) => type === 'PodScheduled')
  const seenAt = String(scheduled?.lastTransitionTime ?? metadata.creationTimestamp)
  return {
    [CONFIG_SEEN_ANNOTATION]: seenAt.replace('Z', '.000000000Z'),
    [CONFIG_SOURCE_ANNOTATION]: 'api',
    ...metadata.annotations,
  }
}
