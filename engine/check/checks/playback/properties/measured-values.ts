/**
 * Finds the values that the player shows beside a condition in one state of the cluster.
 *
 * For `pods.ready().size() >= 2`, that is the number of ready Pods, with the threshold "at least 2". For a function
 * that asks a question, such as `answers('http://web')`, it is `true` or `false`.
 */

import { pluralOfKind } from '../../../../api/plural-of-kind.ts'
import { bodyOf } from '../../../../conditions/evaluate.ts'
import type { CelCondition } from '../../../../conditions/expression.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { allNodes, celSource, isCallOf, literalArgumentOf } from '../../../../conditions/functions/syntax.ts'
import { measure } from '../../../../conditions/functions/traffic.ts'
import { evaluate } from '../../../../lang/cel/interpreter.ts'
import type { Call, Node } from '../../../../lang/cel/parser.ts'
import { isErrorValue } from '../../../../lang/cel/values.ts'
import { formatDuration, parseDuration } from '../../../../std/duration.ts'
import { groupBy } from '../../../../std/group-by.ts'
import type { MeasuredValue, Sentence, Threshold } from '../../../model/runs/recorded-run.ts'
import { derivationOf, listedKind } from '../../causes/breaches/counts.ts'
import { type ExplanationScope, scopesOf } from '../../explain/explain.ts'
import {
  asCode,
  countedList,
  listPhrase,
  phrase,
  precisePercentText,
  quantityPhrase,
  questionPhrase,
  trafficQueryAt,
  untranslated,
} from './phrases.ts'
import { type SingleTest, singleTestsOf } from './single-tests.ts'

const MAX_VALUES = 4

const UNITS = { errorRate: 'share', latency: 'millis', throughput: 'rate', failedRequests: 'requests' } as const

function numberText(number: number, unit: MeasuredValue['unit']): string {
  if (unit === 'share') return precisePercentText(number)
  if (unit === 'millis') return formatDuration(number)
  return unit === 'rate' ? `${number}/s` : String(number)
}

/**
 * For each comparison, the bound on its left side: first if the comparison must be true, and then if it must be false.
 */
const BOUNDS = new Map<string, readonly (Threshold['type'] | undefined)[]>([
  ['_>=_', ['at least', 'below']],
  ['_<=_', ['at most', 'above']],
  ['_>_', ['above', 'at most']],
  ['_<_', ['below', 'at least']],
  ['_==_', ['exactly', undefined]],
  ['_!=_', [undefined, 'exactly']],
])

/** Kubernetes omits these counts of a status when they are 0. */
const OMITTED_IF_ZERO = /\.status\.(\w*[rR]eplicas|number\w+|active|succeeded|failed)$/

/**
 * Evaluates one side of a comparison. Undefined if it is no number, has not been measured yet, or may reveal a Secret.
 */
function numberAt(node: Node, scope: ExplanationScope): number | undefined {
  const duration = literalArgumentOf(node, 'duration')
  if (duration !== undefined) return Number(parseDuration(duration)) || 0
  const query = trafficQueryAt(node)
  if (query) {
    const measured = measure(scope.snapshot, query)
    if ('reason' in measured) return undefined
    return query.metric === 'failedRequests' ? measured.value : Number(measured.value.toPrecision(3))
  }
  const value = evaluate(node, scope)
  if (isErrorValue(value) && node.kind === 'field' && OMITTED_IF_ZERO.test(celSource(node))) return 0
  const isNumber = typeof value === 'bigint' || Number.isFinite(value)
  // The number may be made from the data of a Secret.
  const isSecret =
    allNodes(node).some((inner) => isCallOf(inner, 'int', 'double')) && scope.mask(String(value)) !== String(value)
  return isNumber && !isSecret ? Number(value) : undefined
}

/** Names the objects that a filtered list counts, such as "matching Pods that are ready". */
function countLabel(kind: string, list: Node): Sentence {
  const names = allNodes(list).flatMap((node) => ('name' in node ? node.name : []))
  const selected = listPhrase(derivationOf(list).findLast((node) => isCallOf(node, 'labelled')))
  const { en: plural, 'zh-cn': chinese } = selected ?? phrase(pluralOfKind(kind), kind)
  if (names.includes('nodeName') && names.includes('_==_'))
    return phrase(`matching ${plural} on the node`, `节点上匹配的 ${chinese}`)
  if (isCallOf(list, 'ready')) return phrase(`matching ${plural} that are ready`, `匹配且就绪的 ${chinese}`)
  if (names.includes('runningPods')) return phrase('matching Pods that run', '匹配且在运行的 Pod')
  return phrase(`matching ${plural}`, `匹配的 ${chinese}`)
}

/** Names a number without CEL: by what it counts, or else by the fields that it reads. */
function numberLabel(node: Node): Sentence {
  const known = quantityPhrase(node)
  if (known) return known
  if (node.kind === 'call' && isCallOf(node, '_-_')) {
    const { en, 'zh-cn': chinese } = numberLabel(node.args[0]!)
    return phrase(`difference in ${en}`, `${chinese} 的差值`)
  }
  const parts = allNodes(node)
  const list = parts.map(countedList).findLast(Boolean)
  const kind = list && !isCallOf(list, 'distinct') && listedKind(list)
  if (kind) return countLabel(kind, list)
  const field = parts.findLast((part) => part.kind === 'field')
  if (!field) return phrase('value', '数值')
  const name = asCode(field.name)
  return list ? phrase(`number of ${name}`, `${name} 的数量`) : untranslated(name)
}

const isConstant = (node: Node): boolean => node.kind === 'literal' || isCallOf(node, 'duration')

/** `1 < x` becomes `x > 1`. */
const withConstantLast = (call: Call): Call =>
  isConstant(call.args[0]!)
    ? { ...call, name: call.name.replace(/[<>]/, (sign) => (sign === '<' ? '>' : '<')), args: call.args.toReversed() }
    : call

function comparedValue({ name, args: [left, right] }: Call, { scope, wanted }: SingleTest): MeasuredValue | undefined {
  const value = numberAt(right!, scope)
  const number = value === undefined ? undefined : numberAt(left!, scope)
  if (value === undefined || number === undefined) return undefined
  const query = trafficQueryAt(left!)
  const unit = query && UNITS[query.metric]
  // No count or measurement is negative, so one that must not be 0 must be above it.
  const type = BOUNDS.get(name)![wanted ? 0 : 1] ?? (value === 0 ? 'above' : undefined)
  return {
    label: numberLabel(left!),
    text: numberText(number, unit),
    number,
    ...(unit && { unit }),
    ...(type && { threshold: { type, value, text: numberText(value, unit) } }),
  }
}

function valueOfTest(test: SingleTest): MeasuredValue | undefined {
  const { node, scope, isOfItem } = test
  if (node.kind === 'call' && BOUNDS.has(node.name)) return comparedValue(withConstantLast(node), test)
  const label = isOfItem ? undefined : questionPhrase(node)
  return label && { label, text: String(evaluate(node, scope) === true) }
}

/** How far a number is on the good side of its threshold. */
function marginOf({ number = 0, threshold }: MeasuredValue): number {
  if (!threshold) return 0
  const excess = number - threshold.value
  if (threshold.type === 'exactly') return -Math.abs(excess)
  return threshold.type === 'at least' || threshold.type === 'above' ? excess : -excess
}

/**
 * Splits a condition into its single tests (`single-tests.ts`), as they are in this state. They are valid until the
 * condition is evaluated again.
 *
 * A condition on a connection can have two values at once, if only some endpoints of a Service answer. `scopesOf` gives
 * a scope for each way to read it, and the one in which the condition fails is chosen.
 */
export function decisiveTests(condition: CelCondition, snapshot: Snapshot): readonly SingleTest[] {
  const { source } = condition
  if (!('root' in source)) return []
  const { mustHold, mayHold } = condition.evaluate(snapshot)
  const wanted = source.expected ?? true
  for (const scope of scopesOf(source, snapshot))
    if (mustHold === mayHold || evaluate(source.root, scope) !== wanted)
      return singleTestsOf({ node: source.root, scope, wanted })
  return []
}

/**
 * Returns at most `MAX_VALUES` values. A condition that is itself a number, as in `steady`, gives that number. If a
 * macro tests each item of a list, as in `deployments.all(d, d.spec.replicas >= 2)`, the item with the worst number
 * stands for all.
 */
export function measuredValues(condition: CelCondition, snapshot: Snapshot): readonly MeasuredValue[] {
  const { source } = condition
  const { items, count } = condition.evaluate(snapshot)
  if (count !== undefined && 'root' in source) {
    const counts = items
      ? [...items].map(([title, item]) => ({ label: untranslated(title), number: item.count ?? 0 }))
      : [{ label: numberLabel(bodyOf(source)), number: count }]
    return counts.slice(0, MAX_VALUES).map((one) => ({ ...one, text: String(one.number) }))
  }
  const values = decisiveTests(condition, snapshot).flatMap((test) => valueOfTest(test) ?? [])
  return [...groupBy(values, ({ label }) => label.en).values()]
    .slice(0, MAX_VALUES)
    .map((alike) => alike.reduce((worst, value) => (marginOf(value) < marginOf(worst) ? value : worst)))
}
