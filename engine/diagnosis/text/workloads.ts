/** The texts of the causes in Pods, containers and their controllers. */

import type { WorkloadCause } from '../model/causes/workloads.ts'
import type { CauseTexts } from './cause-text.ts'
import { CONTAINER_TEXTS } from './workloads/containers.ts'
import { CONTROLLER_TEXTS } from './workloads/controllers.ts'
import { IMAGE_TEXTS } from './workloads/images.ts'
import { OBSERVED_IMAGE_TEXTS } from './workloads/observed-images.ts'
import { OBSERVED_POD_TEXTS } from './workloads/observed-pods.ts'
import { POD_TEXTS } from './workloads/pods.ts'
import { PROBE_TEXTS } from './workloads/probes.ts'
import { REFERENCE_TEXTS } from './workloads/references.ts'

export const WORKLOAD_TEXTS: CauseTexts<WorkloadCause> = {
  ...IMAGE_TEXTS,
  ...REFERENCE_TEXTS,
  ...CONTAINER_TEXTS,
  ...PROBE_TEXTS,
  ...POD_TEXTS,
  ...OBSERVED_IMAGE_TEXTS,
  ...OBSERVED_POD_TEXTS,
  ...CONTROLLER_TEXTS,
}
