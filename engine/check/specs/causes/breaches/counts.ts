/** Tells of a comparison that counts objects, such as `pods.labelled('app=web').ready().size() >= 2`. */

import { allServed } from '../../../../api/schema-table.ts'
import { kubeObjectsIn } from '../../../../conditions/functions/library.ts'
import { allNodes, celSource } from '../../../../conditions/functions/syntax.ts'
import { code, fullCode } from '../../../../diagnosis/text/cause-text.ts'
import { evaluate } from '../../../../lang/cel/interpreter.ts'
import type { Call, Node } from '../../../../lang/cel/parser.ts'
import type { Sentence } from '../../../model/recorded-run.ts'
import type { ExplanationScope } from '../../explain/explain.ts'
import type { Breach } from '../words/model.ts'
import { NO_WORDS, objectList, say, subjectFor, zh } from '../words/sentences.ts'

const isSizeCall = (node: Node): node is Call => node.kind === 'call' && node.name === 'size'

/** The calls and filters through which a list is derived, and last the list from which it starts. */
function derivationOf(node: Node): readonly Node[] {
  const inner = node.kind === 'walk' ? node.range : node.kind === 'call' && node.target
  return inner ? [node, ...derivationOf(inner)] : [node]
}

const READY: Sentence = say('ready', '就绪')

/** What the counted objects have in common. It follows "is" or "are". */
function countedState(list: Node): Sentence {
  const names = allNodes(list).flatMap((node) => ('name' in node ? node.name : []))
  const calls = derivationOf(list).flatMap((node) => (node.kind === 'call' || node.kind === 'walk' ? node.name : []))
  if (calls.includes('ready')) return READY
  if (calls.includes('runningPods')) return say('running', '在运行')
  if (names.includes('active') && !names.includes('!_')) return say('active', '在运行')
  const filter = derivationOf(list).find((node) => node.kind === 'walk')
  if (!filter) return say('present', '存在')
  const test = fullCode(celSource(filter.steps[0]!))
  return say(`matched by ${test}`, `满足${test}`)
}

/** The count nearest to the present one with which the comparison would have its other value. */
function allowedCount(call: Call, size: Call, limit: number, scope: ExplanationScope): number | undefined {
  const count = Number(evaluate(size, scope))
  const withCount = (value: number): Call => ({
    ...call,
    args: call.args.map((side) => (side === size ? { ...side, kind: 'literal', value: BigInt(value) } : side)),
  })
  return [limit + 1, limit, limit - 1]
    .sort((one, other) => Math.abs(one - count) - Math.abs(other - count))
    .find((value) => value >= 0 && evaluate(withCount(value), scope) !== evaluate(call, scope))
}

export function countBreach(call: Call, scope: ExplanationScope): Breach | undefined {
  const size = call.args.find(isSizeCall)
  const limit = evaluate(call.args.find((side) => side !== size)!, scope)
  if (!size || typeof limit !== 'bigint') return undefined
  const list = size.target ?? size.args[0]!
  const objects = kubeObjectsIn(evaluate(list, scope))
  const origin = derivationOf(list).at(-1)!
  const plural = 'name' in origin && origin.name.replace('runningPods', 'pods')
  const kind = objects[0]?.kind ?? allServed().find((served) => served.plural === plural)?.kind
  const allowed = allowedCount(call, size, Number(limit), scope)
  if (!kind || allowed === undefined || objects.length !== Number(evaluate(size, scope))) return undefined
  return describedCount(list, kind, allowed, scope)
}

function describedCount(list: Node, kind: string, allowed: number, scope: ExplanationScope): Breach {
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
      objects: labelled ? kubeObjectsIn(evaluate(labelled, scope)) : [],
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
    type: allowed === 0 ? 'state' : 'surplus',
    isAboutReadiness: state === READY,
    sentence,
    objects,
    subjects: objects.map((object) => subjectFor(object)),
  }
}
