/** Names the workload of a Pod. */

import { controllerOf } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { POD_TEMPLATE_HASH_LABEL } from '../../../api/well-known-names.ts'
import { memoize } from '../../../std/cache.ts'

/** `Deployment shop/web`. It reads only the Pod, whose owners may be gone while it still runs. */
export const workloadOf: (pod: Pod) => string = memoize((pod) => {
  const { namespace, name, labels } = pod.metadata
  const owner = controllerOf(pod)
  if (!owner || owner.kind === 'Node') return `Pod ${namespace}/${name}`
  const hashSuffix = `-${labels?.[POD_TEMPLATE_HASH_LABEL]}`
  if (owner.kind === 'ReplicaSet' && owner.name.endsWith(hashSuffix))
    return `Deployment ${namespace}/${owner.name.slice(0, -hashSuffix.length)}`
  return `${owner.kind} ${namespace}/${owner.name}`
})
