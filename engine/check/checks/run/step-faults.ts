/** Finds what the fault of a step hits. */
import { keyOf } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { targetTypeOf } from '../../../search/faults/catalogue.ts'
import { faultsOnTargets } from '../../../search/faults/find-target.ts'
import { labelMatcher } from '../../../search/faults/target-selector.ts'
import { activePodsOf } from '../../../search/faults/targets.ts'
import { unique } from '../../../std/lists.ts'
import type { StepFault } from '../file/check-file.ts'
import { workloadOfPod } from './pod-workload.ts'

export const podsOfTitledWorkload = (world: World, title: string): readonly Pod[] =>
  activePodsOf(world).filter((pod) => workloadOfPod(world, pod) === title)

/** The Pods of a workload are found by their owner, because those of another workload or namespace may have the same labels. */
export function faultsOfStep<Written extends StepFault>(world: World, step: Written): readonly Written[] {
  const title = step.owner ?? step.workload
  if (title === undefined) return faultsOnTargets(world, step)
  const hitsPods = ['Pod', 'Pod or node'].includes(targetTypeOf(step.fault))
  const matches = step.owner === undefined ? () => true : labelMatcher(step.target)
  const targets = podsOfTitledWorkload(world, title)
    .filter(({ metadata }) => matches(metadata.labels))
    .flatMap((pod) => (hitsPods ? keyOf(pod) : (pod.spec.nodeName ?? [])))
  const faults = unique(targets).flatMap((target) => faultsOnTargets(world, { ...step, target }))
  return step.all ? faults : faults.slice(0, 1)
}
