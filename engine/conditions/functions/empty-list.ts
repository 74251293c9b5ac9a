/** Recognises the comparisons that require a number to be zero, or a list to be empty. */
import type { Node } from '../../lang/cel/parser.ts'

const IS_ZERO = ['_==_ 0', '_<=_ 0', '_<_ 1']
const IS_NOT_ZERO = ['_!=_ 0', '_>_ 0', '_>=_ 1']

/** The count that must be 0 for the comparison to have the expected value. */
export function countRequiredZero(node: Node, expected: boolean): Node | undefined {
  if (node.kind !== 'call') return undefined
  const [count, limit] = node.args
  const isNumber = limit?.kind === 'literal' && typeof limit.value === 'bigint'
  return isNumber && (expected ? IS_ZERO : IS_NOT_ZERO).includes(`${node.name} ${limit.value}`) ? count : undefined
}

export const listCountedBy = (count: Node | undefined): Node | undefined =>
  count?.kind === 'call' && count.name === 'size' ? (count.target ?? count.args[0]) : undefined

export const listRequiredEmpty = (node: Node, expected: boolean): Node | undefined =>
  listCountedBy(countRequiredZero(node, expected))
