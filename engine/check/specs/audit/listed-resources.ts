/** Finds the resources that a condition lists, and which of them it consults in order to judge the objects of another list. */
import type { ResourceName } from '../../../api/object.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import { kindNamed } from '../../../conditions/functions/library.ts'
import { allNodes, freeNames, isCallOf, literalArgumentOf } from '../../../conditions/functions/syntax.ts'
import type { Node } from '../../../lang/cel/parser.ts'
import { childrenOf } from '../../../lang/cel/tree.ts'
import { unique } from '../../../std/lists.ts'

export const resourcesListedIn = (root: Node): readonly ResourceName[] =>
  unique([
    ...freeNames(root)
      .flatMap((name) => kindNamed(name) ?? [])
      .map(resourceNameOf),
    ...allNodes(root).flatMap((node) => literalArgumentOf(node, 'objects') ?? []),
  ])

/**
 * The lists in which a further object could undo a violation: those inside a macro, as in "each Deployment has a PodDisruptionBudget", and
 * those of alternatives.
 */
export function consultedResources(node: Node, expected: boolean): readonly ResourceName[] {
  if (node.kind === 'walk')
    return [...consultedResources(node.range, expected), ...node.steps.flatMap(resourcesListedIn)]
  if (isCallOf(node, expected ? '_||_' : '_&&_', '_?_:_', '@in')) return resourcesListedIn(node)
  return childrenOf(node).flatMap((child) => consultedResources(child, isCallOf(node, '!_') ? !expected : expected))
}
