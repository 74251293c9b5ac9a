/** Finds what a condition measures in one state: the sides of its comparisons, the answers to its questions, and the items that pass. */
import type { ConditionValue } from '../../../../conditions/evaluate.ts'
import type { CelCondition } from '../../../../conditions/expression.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { COMPARISONS, celSource, isCallOf, literalArgumentOf } from '../../../../conditions/functions/syntax.ts'
import { measure } from '../../../../conditions/functions/traffic.ts'
import type { TrafficQuery } from '../../../../conditions/functions/traffic-queries.ts'
import { matchingObjects } from '../../../../conditions/partial/partial-object.ts'
import { evaluate } from '../../../../lang/cel/interpreter.ts'
import type { Comprehension, Node } from '../../../../lang/cel/parser.ts'
import { isErrorValue, isList, type Value } from '../../../../lang/cel/values.ts'
import { formatDuration } from '../../../../std/duration.ts'
import { distinctBy } from '../../../../std/lists.ts'
import type { PropertyState, Sentence } from '../../../model/recorded-run.ts'
import { celValueText, type ExplanationScope, scopesOf } from '../../explain/explain.ts'
import {
  asCode,
  claimPhrase,
  listPhrase,
  phrase,
  precisePercentText,
  quantityPhrase,
  trafficQueryAt,
  untranslated,
} from './phrases.ts'

type MeasuredValues = PropertyState['values']

type Amount = Omit<MeasuredValues[number], 'label'>

const MAX_VALUES = 3

export const amountOf = (value: Value, { mask }: ExplanationScope): Amount => ({
  text: celValueText(value, mask),
  ...((typeof value === 'bigint' || Number.isFinite(value)) && { number: Number(value) }),
})

function trafficAmount(query: TrafficQuery, snapshot: Snapshot): Amount | undefined {
  const measured = measure(snapshot, query)
  if ('reason' in measured) return undefined
  if (query.metric === 'failedRequests') return { text: String(measured.value), number: measured.value }
  const number = Number(measured.value.toPrecision(3))
  if (query.metric === 'errorRate') return { text: precisePercentText(number), number }
  return { text: query.metric === 'latency' ? formatDuration(number) : `${number}/s`, number }
}

function shareOfItems(list: Sentence | undefined, matching: number, total: number): MeasuredValues {
  const items = list ?? phrase('items', '项')
  const label = phrase(`${items.en} that meet the condition`, `满足条件的 ${items['zh-cn']}`)
  return [{ label, text: `${matching}/${total}`, number: matching }]
}

/** With a single item, what the macro reads of it says more than a count. */
function valuesOfMacro({ range, names, steps: [body] }: Comprehension, scope: ExplanationScope): MeasuredValues {
  const items = evaluate(range, scope)
  if (!isList(items)) return []
  const scopes = items.map((item) => ({ ...scope, names: { ...scope.names, [names[0]!]: item } }))
  if (scopes.length === 1) return valuesOfNode(body!, scopes[0]!)
  return shareOfItems(listPhrase(range), scopes.filter((inner) => evaluate(body!, inner) === true).length, items.length)
}

/** The name in a test such as `c.metadata.name == 'sale'`. */
function soughtName(node: Node): string | undefined {
  const [field, name] = node.kind === 'call' && node.name === '_==_' ? node.args : []
  return field && celSource(field).endsWith('.metadata.name') && name?.kind === 'literal'
    ? String(name.value)
    : undefined
}

function valuesOfNode(node: Node, scope: ExplanationScope): MeasuredValues {
  if (node.kind === 'literal' || literalArgumentOf(node, 'duration') !== undefined) return []
  if (node.kind === 'call' && isCallOf(node, '!_', '_&&_', '_||_', ...COMPARISONS))
    return (
      node.args
        // A name that matches only picks the object that the rest is about.
        .filter((operand) => !(node.name === '_&&_' && soughtName(operand) && evaluate(operand, scope) === true))
        .flatMap((operand) => valuesOfNode(operand, scope))
    )
  if (node.kind === 'walk' && node.names.length === 1 && ['all', 'exists'].includes(node.name))
    return valuesOfMacro(node, scope)
  const label = quantityPhrase(node) ?? claimPhrase(node) ?? untranslated(asCode(celSource(node)))
  const query = trafficQueryAt(node)
  if (query) {
    const amount = trafficAmount(query, scope.snapshot)
    return amount ? [{ label, ...amount }] : []
  }
  const value = evaluate(node, scope)
  if (isErrorValue(value)) return node.kind === 'field' ? [{ label, text: '—' }] : []
  return [{ label, ...amountOf(value, scope) }]
}

const countsOfItems = (items: NonNullable<ConditionValue['items']>): MeasuredValues =>
  [...items].flatMap(([title, { count }]) =>
    count === undefined ? [] : { label: untranslated(title), text: String(count), number: count },
  )

/** If the readings of the condition differ, the values are those of the one that violates it. Credentials in the cluster are masked. */
export function measuredValues(condition: CelCondition, snapshot: Snapshot): MeasuredValues {
  const { source } = condition
  if (!('root' in source)) {
    const { length } = matchingObjects(source, snapshot)
    return [{ label: phrase('matching objects', '匹配的对象'), text: String(length), number: length }]
  }
  const { mustHold, mayHold, items, count } = condition.evaluate(snapshot)
  if (items && count !== undefined) return countsOfItems(items).slice(0, MAX_VALUES)
  for (const scope of scopesOf(source, snapshot))
    if (mustHold === mayHold || evaluate(source.root, scope) !== (source.expected ?? true))
      return distinctBy(valuesOfNode(source.root, scope), ({ label }) => label.en).slice(0, MAX_VALUES)
  return []
}
