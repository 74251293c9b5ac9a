/**
 * Records a NotModelled Event for Pod fields that kubefold accepts but ignores. An unsupported volume is reported when
 * it is mounted.
 *
 * Upstream: none; a real kubelet implements these fields.
 */
import type { Pod } from '../../api/types.generated.ts'
import { unmodelledPodFields } from '../../kinds/core/pod/unmodelled-fields.ts'
import { type NodeContext, recordEvent } from '../node-context.ts'
import { fieldPathOf } from './kuberuntime/container-kind.ts'

/** Records one warning that lists the ignored fields. The Pod still runs. */
export function warnUnmodelledFields(ctx: NodeContext, pod: Pod): void {
  const fields = unmodelledPodFields(pod.spec).map(
    ({ field, container }) => `${container ? fieldPathOf(pod, container.name) : 'spec'}.${field}`,
  )
  if (pod.status?.extendedResourceClaimStatus) fields.push('status.extendedResourceClaimStatus')
  if (fields.length === 0) return
  const message = `kubefold does not model ${fields.join(', ')}: the Pod runs as if this were not there`
  recordEvent(ctx, pod, 'Warning', 'NotModelled', message)
}
