/** Whether a controller replaces the Pods of a workload when its Pod template changes. */
import { jsonAtPath } from '../../../std/json-value.ts'
import { kindOf } from '../../manifests/identity.ts'
import type { Workload } from '../../manifests/inventory.ts'

export const hasRollouts = ({ manifest }: Workload): boolean =>
  ['DaemonSet', 'Deployment', 'StatefulSet'].includes(kindOf(manifest))

/** The user has chosen to replace the Pods by hand. */
export const isUpdatedByHand = ({ object }: Workload): boolean =>
  jsonAtPath(object, 'spec', 'updateStrategy', 'type') === 'OnDelete' || jsonAtPath(object, 'spec', 'paused') === true

export const rollsOut = (workload: Workload): boolean => hasRollouts(workload) && !isUpdatedByHand(workload)
