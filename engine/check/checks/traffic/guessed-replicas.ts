/** Finds an expectation on a number of replicas that a HorizontalPodAutoscaler chose by the guessed CPU cost of requests. */

import type { KubeObject } from '../../../api/object.ts'
import { AUTOSCALERS, scaleTargetTitle } from '../../../api/scale-target.ts'
import type { HorizontalPodAutoscaler, Pod } from '../../../api/types.generated.ts'
import { objectTitle } from '../../../cluster/traffic/graph/entries.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { listObjects } from '../../../etcd/store.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import type { UnmodelledDependency } from '../../findings/checks/unmodelled.ts'
import { conditionsOf, type Expectation } from '../file/check-file.ts'
import { hasGuessedCpu, usedHandlers } from './used-handlers.ts'

const scalesOnCpu = ({ spec }: HorizontalPodAutoscaler): boolean =>
  spec.minReplicas !== spec.maxReplicas &&
  (spec.metrics ?? []).some(({ resource, containerResource }) => (resource ?? containerResource)?.name === 'cpu')

function workloadCountedBy(object: KubeObject): string {
  if (object.kind === 'HorizontalPodAutoscaler') return scaleTargetTitle(object as HorizontalPodAutoscaler)
  return object.kind === 'Pod' ? workloadOf(object as Pod) : objectTitle(object)
}

export function guessedReplicasIn(snapshot: Snapshot, expectation: Expectation): UnmodelledDependency | undefined {
  const { world } = snapshot
  const counted = conditionsOf(expectation)
    .flatMap(({ readsCounts, involvedObjects }) => (readsCounts ? involvedObjects(snapshot) : []))
    .map(workloadCountedBy)
  const autoscalers = listObjects(world.server.store, AUTOSCALERS) as readonly HorizontalPodAutoscaler[]
  const scaled = autoscalers
    .filter(scalesOnCpu)
    .map((autoscaler) => scaleTargetTitle(autoscaler))
    .filter((workload) => counted.includes(workload))
  const guessed = usedHandlers(world, world.traffic!.graph).find(
    (used) => scaled.includes(used.server.workload) && hasGuessedCpu(used),
  )
  return guessed && { type: 'assumed-autoscaler-cpu', workload: guessed.server.workload, cpu: guessed.handler.cpu }
}
