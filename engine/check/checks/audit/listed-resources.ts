/** Finds the resources that a condition lists, and which of them it consults in order to judge the objects of another list. */
import type { ResourceName } from '../../../api/object.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import { kindNamed } from '../../../conditions/functions/library.ts'
import { allNodes, freeNames, isCallOf, literalArgumentOf } from '../../../conditions/functions/syntax.ts'
import type { Comprehension, Node } from '../../../lang/cel/parser.ts'
import { childrenOf } from '../../../lang/cel/tree.ts'
import { unique } from '../../../std/lists.ts'

export const resourcesListedIn = (root: Node): readonly ResourceName[] =>
  unique([
    ...freeNames(root)
      .flatMap((name) => kindNamed(name) ?? [])
      .map(resourceNameOf),
    ...allNodes(root).flatMap((node) => literalArgumentOf(node, 'objects') ?? []),
  ])

/** One item makes `all` false, and `exists` true. */
export const isDecidedByOneItem = ({ name }: Comprehension, actual: boolean): boolean =>
  name === (actual ? 'exists' : 'all')

export interface ConsultedPart {
  readonly node: Node
  /** Its value in the violation, if that is known. */
  readonly actual: boolean | undefined
}

/**
 * The parts of a condition whose lists could undo a violation: the bodies of macros, as in "each Deployment has a PodDisruptionBudget", and
 * alternatives.
 */
export function consultedParts(node: Node, expected: boolean): readonly ConsultedPart[] {
  if (node.kind === 'walk') {
    const actual = isDecidedByOneItem(node, !expected) ? !expected : undefined
    return [...consultedParts(node.range, expected), ...node.steps.map((step) => ({ node: step, actual }))]
  }
  if (isCallOf(node, expected ? '_||_' : '_&&_', '_?_:_', '@in')) return [{ node, actual: !expected }]
  return childrenOf(node).flatMap((child) => consultedParts(child, isCallOf(node, '!_') ? !expected : expected))
}

export const consultedResources = (root: Node, expected: boolean): readonly ResourceName[] =>
  consultedParts(root, expected).flatMap(({ node }) => resourcesListedIn(node))
