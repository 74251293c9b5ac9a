/** Finds the autoscalers that would follow the traffic in a real cluster, by a metric that the simulation does not have. */
import type { HorizontalPodAutoscaler } from '../../../api/types.generated.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { kindOf, namespaceOf, titleOf } from '../../model/identity.ts'
import { indexManifests } from '../../model/inventory.ts'
import type { Manifest } from '../../model/manifest.ts'
import { lookupKey } from '../../model/workload.ts'

export interface UnmodelledAutoscaler {
  readonly title: string
  /** `Deployment shop/web` */
  readonly workload: string
}

function unmodelledAutoscaler(manifest: Manifest): UnmodelledAutoscaler {
  const target = (field: string) => jsonAtPath(manifest.object, 'spec', 'scaleTargetRef', field)
  return {
    title: titleOf(manifest),
    workload: lookupKey(String(target('kind') ?? 'Deployment'), namespaceOf(manifest), String(target('name'))),
  }
}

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
