/**
 * Describes a violated comparison that counts objects, such as `pods.labelled('app=web').ready().size() >= 2`. With one such Pod, the
 * breach is a `shortage`: "Only 1 Pod with `app=web` is ready, but 2 must be." With too many, it is a `surplus`.
 */

import { allServed } from '../../../../api/schema-table.ts'
import { kubeObjectsIn } from '../../../../conditions/functions/library.ts'
import { allNodes, COMPARISONS, celSource } from '../../../../conditions/functions/syntax.ts'
import { code, fullCode } from '../../../../diagnosis/text/cause-text.ts'
import { evaluate } from '../../../../lang/cel/interpreter.ts'
import type { Call, Node } from '../../../../lang/cel/parser.ts'
import { isList } from '../../../../lang/cel/values.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import type { ExplanationScope } from '../../explain/explain.ts'
import type { Breach } from '../words/model.ts'
import { NO_WORDS, objectList, say, subjectFor, zh } from '../words/sentences.ts'
import { callOf, candidatesOf, type DecidingPart, satisfyingValue, searchOf } from './parts.ts'

const isSizeCall = (node: Node): node is Call => node.kind === 'call' && node.name === 'size'

/**
 * Returns the steps by which a list is derived, the last one first. For `pods.labelled('app=web').ready()`, those are the call of
 * `ready`, the call of `labelled`, and `pods`.
 */
export function derivationOf(node: Node): readonly Node[] {
  const inner = node.kind === 'walk' ? node.range : node.kind === 'call' && node.target
  return inner ? [node, ...derivationOf(inner)] : [node]
}

/** Says what the counted objects have in common, such as "ready". In a sentence, it follows "is" or "are". */
function countedState(list: Node): Sentence {
  const names = allNodes(list).flatMap((node) => ('name' in node ? node.name : []))
  const calls = derivationOf(list).flatMap((node) => (node.kind === 'call' || node.kind === 'walk' ? node.name : []))
  if (calls.includes('ready')) return say('ready', '就绪')
  if (calls.includes('runningPods')) return say('running', '在运行')
  if (names.includes('active') && !names.includes('!_')) return say('active', '在运行')
  const filter = derivationOf(list).find((node) => node.kind === 'walk')
  if (!filter) return say('present', '存在')
  const test = fullCode(celSource(filter.steps[0]!))
  return say(`matched by ${test}`, `满足${test}`)
}

export interface Count {
  readonly list: Node
  readonly found: number
  /** The nearest count that would satisfy the comparison. */
  readonly allowed: number
}

/**
 * Strips the steps that do not change the size of a list: `map`, `sortBy`, and a filter that is always true. A `map` with a test becomes
 * a filter.
 */
function countedList(node: Node): Node {
  if (node.kind !== 'walk' || !['filter', 'map', 'sortBy'].includes(node.name)) return node
  const test = node.name === 'filter' || node.steps.length > 1 ? node.steps[0] : undefined
  const keepsAll = !test || (test.kind === 'literal' && test.value === true)
  return keepsAll ? countedList(node.range) : { ...node, name: 'filter', steps: [test] }
}

/** `list.exists_one(x, test)` means `size(list.filter(x, test)) == 1`. */
const asComparison = (node: Node): Node =>
  node.kind === 'walk' && node.name === 'exists_one' && node.names.length === 1
    ? callOf('_==_', callOf('size', { ...node, name: 'filter' }), { kind: 'literal', value: 1n, at: 0 })
    : node

/** Reads a part that compares the size of a list with a number. Undefined for any other part. */
export function countIn(part: DecidingPart): Count | undefined {
  const { scope } = part
  const node = asComparison(part.node)
  const sides = node.kind === 'call' && COMPARISONS.includes(node.name) ? node.args : []
  // If two sizes are compared, the longer expression is taken for the count, because a filtered list is what varies.
  const [size] = sides.filter(isSizeCall).sort((one, other) => allNodes(other).length - allNodes(one).length)
  if (!size) return undefined
  const list = size.target ?? size.args[0]!
  const items = evaluate(list, scope)
  const allowed = satisfyingValue({ ...part, node }, size, [evaluate(sides.find((side) => side !== size)!, scope)])
  return isList(items) && typeof allowed === 'bigint'
    ? { list: countedList(list), found: items.length, allowed: Number(allowed) }
    : undefined
}

/** The built-in kind from whose objects a list is derived. */
export function listedKind(list: Node): string | undefined {
  const origin = derivationOf(list).at(-1)!
  const plural = origin.kind !== 'field' && 'name' in origin && origin.name.replace('runningPods', 'pods')
  return allServed().find((served) => served.plural === plural)?.kind
}

/** Describes a wrong count. Undefined unless the counted items are API objects of a known kind. */
export function countBreach(count: Count, scope: ExplanationScope): Breach | undefined {
  const objects = kubeObjectsIn(evaluate(count.list, scope))
  const kind = objects[0]?.kind ?? listedKind(count.list)
  return kind && objects.length === count.found ? describedCount(count, kind, scope) : undefined
}

function describedCount({ list, allowed }: Count, kind: string, scope: ExplanationScope): Breach {
  const objects = kubeObjectsIn(evaluate(list, scope))
  const labelled = derivationOf(list).find((node): node is Call => node.kind === 'call' && node.name === 'labelled')
  const selector = labelled && evaluate(labelled.args[0]!, scope)
  const which = typeof selector === 'string' ? say(` with ${code(selector)}`, `带有${code(selector)}的`) : NO_WORDS
  const state = countedState(list)
  const count = objects.length
  const plural = /[sy]$/.test(kind) ? `${kind} objects` : `${kind}s`
  const noun = count > 1 ? plural : kind
  const fact = say(`${noun}${which.en} ${count > 1 ? 'are' : 'is'} ${state.en}`, `${zh(which)}${kind}${zh(state)}`)
  if (allowed > count) {
    const amount = count === 0 ? say('No', '没有') : say(`Only ${count}`, `只有${count}个`)
    const sentence = say(
      `${amount.en} ${fact.en}, but ${allowed} must be.`,
      `${zh(amount)}${zh(fact)}，而要求是${allowed}个。`,
    )
    return {
      type: 'shortage',
      sentence,
      needed: allowed,
      lackingKind: kind,
      objects: kubeObjectsIn(candidatesOf(searchOf(list), scope)),
      subjects: [],
    }
  }
  const bound =
    allowed === 0 ? say('none may be', '一个也不允许有') : say(`at most ${allowed} may be`, `最多只允许${allowed}个`)
  const sentence = say(
    `${count} ${fact.en} (${objectList(objects).en}), but ${bound.en}.`,
    `有${count}个${zh(fact)}（${zh(objectList(objects))}），而${zh(bound)}。`,
  )
  return {
    type: 'surplus',
    sentence,
    objects,
    subjects: objects.map((object) => subjectFor(object)),
  }
}
