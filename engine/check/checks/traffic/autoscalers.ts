/** Finds the autoscalers that would follow the traffic in a real cluster, by a metric that the simulation does not have. */
import { scaleTargetTitle } from '../../../api/scale-target.ts'
import type { HorizontalPodAutoscaler } from '../../../api/types.generated.ts'
import { kindOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export interface UnmodelledAutoscaler {
  readonly title: string
  /** `Deployment shop/web` */
  readonly workload: string
}

const unmodelledAutoscaler = (manifest: Manifest): UnmodelledAutoscaler => ({
  title: titleOf(manifest),
  workload: scaleTargetTitle(manifest.object, namespaceOf(manifest)),
})

/** A ScaledObject is KEDA's. With the add-on metrics-adapter, the user has chosen where custom metrics come from. */
export function unmodelledAutoscalers(
  manifests: readonly Manifest[],
  addOns: readonly string[],
): readonly UnmodelledAutoscaler[] {
  const withCustomMetrics = indexManifests(manifests)
    .all<HorizontalPodAutoscaler>('HorizontalPodAutoscaler')
    .filter(({ object: { spec } }) => spec?.metrics?.some(({ pods, object, external }) => pods ?? object ?? external))
    .map(({ manifest }) => manifest)
  return [
    ...(addOns.includes('metrics-adapter') ? [] : withCustomMetrics),
    ...manifests.filter((manifest) => kindOf(manifest) === 'ScaledObject'),
  ].map(unmodelledAutoscaler)
}
