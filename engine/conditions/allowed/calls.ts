/** Finds the allow list in a call of `exactly` or `atMost`. */

import type { Functions } from '../../lang/cel/functions.ts'
import { evaluate } from '../../lang/cel/interpreter.ts'
import type { Call, Node } from '../../lang/cel/parser.ts'
import { jsonOfValue, type Value } from '../../lang/cel/values.ts'
import { allowListIn } from '../functions/library.ts'
import { ALLOW_LIST_METHODS, allNodes, isCallOf } from '../functions/syntax.ts'
import type { AllowListMistake } from '../problems/invalid-call.ts'
import { type AllowList, entriesMistake } from './allow-list.ts'

/** Undefined for another call, and for one with a mistake. */
export function allowListAt(call: Call, valueAt: (node: Node) => Value): AllowList | undefined {
  if (!isCallOf(call, ...ALLOW_LIST_METHODS)) return undefined
  const list = allowListIn(call.name, valueAt(call.target!), valueAt(call.args[0]!))
  return list && 'entries' in list ? list : undefined
}

const isWrittenOut = (node: Node): boolean =>
  allNodes(node).every(({ kind }) => ['literal', 'list', 'map'].includes(kind))

/** What can be known without a cluster: the whole list if it is written out, or a mistake in the part that is. */
export function writtenAllowList(call: Call, functions: Functions): AllowList | AllowListMistake | undefined {
  const {
    name,
    target,
    args: [entries],
  } = call
  if (!ALLOW_LIST_METHODS.includes(name) || target?.kind !== 'call' || entries?.kind !== 'list') return undefined
  if (!isCallOf(target, 'permissions', 'clients', 'destinations') || !isWrittenOut(entries)) return undefined
  const valueAt = (node: Node): Value => evaluate(node, { names: {}, functions })
  if (target.args.every(isWrittenOut)) return allowListIn(name, valueAt(target), valueAt(entries))
  return entriesMistake(target.name, entries.items.map(valueAt).map(jsonOfValue))
}
