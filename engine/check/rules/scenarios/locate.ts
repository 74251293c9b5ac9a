/** Asks the diagnosis for the cause of a symptom of a workload, and finds the field that it names in the manifests. */

import { keyFor, keyOf } from '../../../api/object.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import type { World } from '../../../cluster/world.ts'
import { definitionOf, publicTypeOf } from '../../../diagnosis/causes/outages/catalogue.ts'
import { clusterNodes } from '../../../diagnosis/lookup/cluster-state.ts'
import { type ExplanationOf, explainOutage, type WorkloadSymptom } from '../../../diagnosis/outages/explain.ts'
import type { OutageCause, WorkloadOutage } from '../../../diagnosis/outages/outage.ts'
import { titleOfReference } from '../../../diagnosis/outages/titles.ts'
import type { Track } from '../../deploy/monitor/tracks.ts'
import { type DeployedWorkload, declaredReplicas } from '../../deploy/monitor/workload.ts'
import type { Place } from '../../model/findings/finding.ts'
import { namedCause } from '../../model/findings/named-cause.ts'
import { type LocatedCause, placeInWorkload, type ScenarioBaseline } from './experiment.ts'

/** The healthy cluster before a disruption, and the cluster in which the symptom shows. */
interface Moments {
  readonly baseline: Pick<ScenarioBaseline, 'deployed' | 'world' | 'hasInferredNodes'>
  readonly monitor: { readonly world: World }
}

function placeOfCause(
  { deployed }: Moments['baseline'],
  workload: DeployedWorkload,
  { cause, object, field }: OutageCause,
): Place {
  const key = keyFor(object.namespace, object.name)
  if (object.resource === workload.resource && key === workload.key) return placeInWorkload(workload, ...field)
  const applied = deployed.applied.find(
    (one) => resourceNameOf(one.served) === object.resource && keyOf(one.object) === key,
  )
  // An upgrade does not write the objects that it leaves unchanged.
  const found = applied ?? deployed.setup.input.find(object.kind, object.namespace ?? '', object.name)
  const { fallbackField = [] } = definitionOf(cause.type)
  return found?.manifest.placeOf(field.map(String)) ?? placeInWorkload(workload, ...fallbackField)
}

type Located<Found> = Found extends OutageCause<infer Cause> ? LocatedCause<Cause> : undefined

export function locateCause<Observed extends WorkloadSymptom>(
  { baseline, monitor }: Moments,
  { workload, initialPods, pods, uids }: Track,
  symptom: Observed,
): Located<ExplanationOf<Observed>> {
  const outage: WorkloadOutage = {
    workload,
    before: { world: baseline.world, pods: initialPods },
    after: { world: monitor.world, pods },
    podUids: uids,
    images: baseline.deployed.images,
    declaredReplicas: declaredReplicas(workload),
    inferredNodes: baseline.hasInferredNodes ? clusterNodes(baseline.world).length : undefined,
  }
  const found: OutageCause | undefined = explainOutage<WorkloadSymptom>(outage, symptom)
  if (!found) return undefined as never
  const { cause, object, field } = found
  const rootCause = namedCause(publicTypeOf(cause.type), titleOfReference(object), field)
  return { cause, place: placeOfCause(baseline, workload, found), rootCause } as never
}
