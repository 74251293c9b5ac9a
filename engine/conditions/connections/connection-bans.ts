/** Recognises a condition that only forbids connections. It cannot be violated by a Pod that is lost or does not start. */

import type { Node } from '../../lang/cel/parser.ts'
import type { CelCondition } from '../expression.ts'
import { allNodes, CLUSTER_FUNCTIONS, isCallOf } from '../functions/syntax.ts'

/** A list that is filtered by a count or by the state of an object can grow when a Pod is lost. */
const mayGrowOnLoss = (list: Node): boolean =>
  allNodes(list)
    .flatMap((node) => (node.kind === 'walk' && node.name === 'filter' ? node.steps.flatMap(allNodes) : []))
    .some(
      (node) =>
        isCallOf(node, 'size', 'ready', ...CLUSTER_FUNCTIONS) ||
        ('name' in node && ['status', 'pods'].includes(node.name)),
    )

export function forbidsConnections(node: Node, expected: boolean): boolean {
  if (node.kind === 'walk')
    return (
      node.name === (expected ? 'all' : 'exists') &&
      !mayGrowOnLoss(node.range) &&
      forbidsConnections(node.steps[0]!, expected)
    )
  if (node.kind !== 'call') return false
  if (node.name === '!_') return forbidsConnections(node.args[0]!, !expected)
  if (isCallOf(node, '_&&_', '_||_')) return node.args.every((operand) => forbidsConnections(operand, expected))
  // An allow list reads only the policies, so even `exactly` needs no running Pod.
  if (isCallOf(node.target ?? undefined, 'clients', 'destinations')) return expected
  return !expected && isCallOf(node, 'reaches', 'answers')
}

export const isBanOnConnections = ({ source }: CelCondition): boolean =>
  'root' in source && source.expected !== undefined && forbidsConnections(source.root, source.expected)
