/** Selects the nodes that load balancers send connections to. */

import { isDeleting } from '../../api/object.ts'
import type { Node } from '../../api/types.generated.ts'
import { EXCLUDE_FROM_BALANCERS_LABEL } from '../../api/well-known-names.ts'

const TO_BE_DELETED_TAINT = 'ToBeDeletedByClusterAutoscaler'

export const isIncluded = ({ metadata: { labels } }: Node): boolean =>
  labels?.[EXCLUDE_FROM_BALANCERS_LABEL] === undefined || /^(0|f|false)$/i.test(labels[EXCLUDE_FROM_BALANCERS_LABEL])

/** Includes nodes that are not ready, because the load balancer runs its own health checks. */
export const isBackendNode = (node: Node): boolean =>
  isIncluded(node) && !isDeleting(node) && !node.spec?.taints?.some(({ key }) => key === TO_BE_DELETED_TAINT)
