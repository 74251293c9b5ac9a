/** Describes a fault step whose target does not exist, and suggests a similar name or label. */
import type { World } from '../../../cluster/world.ts'
import { type Fault, targetsOf, targetTypeOf } from '../../../search/faults/catalogue.ts'
import { findTarget } from '../../../search/faults/find-target.ts'
import { isLabelSelector } from '../../../search/faults/target-selector.ts'
import { activePodsOf, nodeLabelsOf, remainingNodes } from '../../../search/faults/targets.ts'
import { closestName } from '../../../std/did-you-mean.ts'
import { unique } from '../../../std/lists.ts'
import type { StepCause } from '../../findings/checks/step-cause.ts'
import type { StepFault } from '../file/check-file.ts'

/** The selectors of one label with which the fault finds a target. */
function usableSelectors(world: World, fault: Fault['fault']): readonly string[] {
  const labelSets = [
    ...activePodsOf(world).map(({ metadata }) => metadata.labels),
    ...remainingNodes(world).map((node) => nodeLabelsOf(world, node)),
  ]
  const selectors = labelSets.flatMap((labels) => Object.entries(labels ?? {}).map((label) => label.join('=')))
  return unique(selectors).filter((target) => findTarget(world, { fault, target }) !== undefined)
}

export function missingFaultTarget(world: World, { fault, target, container, owner }: StepFault): StepCause {
  if (owner !== undefined && findTarget(world, { fault, target, ...(container && { container }) }) !== undefined)
    return { type: 'missing-owner', fault, target, owner }
  const lacksContainer = container !== undefined && findTarget(world, { fault, target }) !== undefined
  const possibleTargets = targetsOf(world, fault)
  const isSelector = isLabelSelector(target)
  const suggestion = closestName(target, isSelector ? usableSelectors(world, fault) : possibleTargets)
  return {
    type: 'missing-target',
    fault,
    targetType: targetTypeOf(fault),
    target,
    possibleTargets,
    suggestion,
    isSelector,
    ...(lacksContainer && { missingContainer: container }),
  }
}
