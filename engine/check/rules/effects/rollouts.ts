/** Whether a controller replaces the Pods of a workload when its Pod template changes. */

import { controllerSpecOf } from '../../model/objects/controller-spec.ts'
import { hasRollouts, type Workload } from '../../model/objects/workload.ts'

/** The user has chosen to replace the Pods by hand. */
export function isUpdatedByHand({ object }: Workload): boolean {
  const { updateStrategy, paused } = controllerSpecOf(object)
  return updateStrategy?.type === 'OnDelete' || paused === true
}

export const rollsOut = (workload: Workload): boolean => hasRollouts(workload) && !isUpdatedByHand(workload)
