/**
 * Finds the resources that a CEL condition lists, and tells those that it judges from those that it only consults.
 *
 * `deployments.all(d, services.exists(s, s.metadata.name == d.metadata.name))` judges Deployments, and consults
 * Services. The difference matters if a list was read only in part. A further Deployment could not undo a violation,
 * but a further Service could.
 *
 * In the syntax tree of CEL, a macro such as `all` has the kind `walk`. Its list is `range`, and its body is `steps`.
 */
import type { ResourceName } from '../../../api/object.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import { kindNamed } from '../../../conditions/functions/library.ts'
import { allNodes, freeNames, isCallOf, literalArgumentOf } from '../../../conditions/functions/syntax.ts'
import type { Comprehension, Node } from '../../../lang/cel/parser.ts'
import { childrenOf } from '../../../lang/cel/tree.ts'
import { unique } from '../../../std/lists.ts'

/** The resources that an expression lists, through a variable such as `pods` or through the function `objects`. */
export const resourcesListedIn = (root: Node): readonly ResourceName[] =>
  unique([
    ...freeNames(root)
      .flatMap((name) => kindNamed(name) ?? [])
      .map(resourceNameOf),
    ...allNodes(root).flatMap((node) => literalArgumentOf(node, 'objects') ?? []),
  ])

/**
 * Whether a single item gives the macro the value `actual`. One item makes `all` false, and one makes `exists` true.
 */
export const isDecidedByOneItem = ({ name }: Comprehension, actual: boolean): boolean =>
  name === (actual ? 'exists' : 'all')

export interface ConsultedPart {
  readonly node: Node
  /** Its value in the violation, if that is known. */
  readonly actual: boolean | undefined
}

/**
 * Returns the parts of a violated condition in which a further object could undo the violation. Those are the bodies of
 * macros, and alternatives such as `a || b`.
 * @param expected The value that the node should have had.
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
