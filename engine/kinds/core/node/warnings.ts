/**
 * API warnings for Nodes.
 *
 * Upstream: pkg/api/node/util.go (GetWarningsForNode)
 */
import type { Node } from '../../../api/types.generated.ts'
import { warningsForCidr } from '../../../api/validate/ip-warnings.ts'

export const nodeWarnings = ({ spec }: Node): readonly string[] => [
  ...(spec?.externalID ? ['spec.externalID: this field is deprecated, and is unused by Kubernetes'] : []),
  ...(spec?.podCIDRs ?? []).flatMap((range, index) => warningsForCidr(range, `spec.podCIDRs[${index}]`)),
]
