/** The periods over which an autoscaler compares its recommendations before it follows them. */
import type { HorizontalPodAutoscalerSpec } from '../../api/types.generated.ts'
import { type Millis, seconds } from '../../std/time.ts'

const DEFAULT_SCALE_DOWN_SECONDS = 300

export const scaleDownWindowOf = (behavior: HorizontalPodAutoscalerSpec['behavior']): Millis =>
  seconds(behavior?.scaleDown?.stabilizationWindowSeconds ?? DEFAULT_SCALE_DOWN_SECONDS)

export const scaleUpWindowOf = (behavior: HorizontalPodAutoscalerSpec['behavior']): Millis =>
  seconds(behavior?.scaleUp?.stabilizationWindowSeconds ?? 0)
