/**
 * Says what is wrong at the moment when an expectation is violated. The result is called a breach (`../words/model.ts`).
 *
 * It goes down the syntax tree of the condition to the part that gives it the wrong value. Take
 * `deployments.all(d, has(d.spec.replicas) && d.spec.replicas >= 2)`. It finds the Deployment for which the body is false, then the
 * operand of `&&` that is false, and says that this Deployment has `replicas: 1`.
 *
 * In the syntax tree of CEL, a macro such as `all` has the kind `walk`, and an operator is a call with a name such as `_&&_`.
 */

import type { CelCondition } from '../../../../conditions/expression.ts'
import { isMissingKeyError } from '../../../../conditions/functions/cel-errors.ts'
import { kubeObjectOf, kubeObjectsIn } from '../../../../conditions/functions/library.ts'
import { COMPARISONS, celSource, isCallOf, operandsOf } from '../../../../conditions/functions/syntax.ts'
import { fullCode } from '../../../../diagnosis/text/cause-text.ts'
import { evaluate } from '../../../../lang/cel/interpreter.ts'
import type { Node } from '../../../../lang/cel/parser.ts'
import { isErrorValue, isList, type Value } from '../../../../lang/cel/values.ts'
import { scopesOf } from '../../explain/explain.ts'
import type { Violation } from '../../run/check-run.ts'
import { withMeasuredPeriod } from '../../run/measured-period.ts'
import { requiredConditionOf } from '../../run/satisfaction.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import type { Breach } from '../words/model.ts'
import { kindAndName, say } from '../words/sentences.ts'
import { refusalBreach } from './access.ts'
import { breachOfItems, jointBreach, worstBreach } from './combine.ts'
import { countBreach, countIn, listedKind } from './counts.ts'
import { absenceBreach, counterpartCause } from './existence.ts'
import { partialObjectBreach } from './partial-objects.ts'
import {
  allOf,
  breachAbout,
  candidatesOf,
  type DecidingPart,
  forItem,
  type ItemSearch,
  scopeWithItem,
  searchOf,
  selectsByIdentity,
  testsFor,
} from './parts.ts'
import { testBreach, withItem } from './single-tests.ts'

const hasWrongValue = ({ node, scope, actual }: DecidingPart): boolean => evaluate(node, scope) === actual

const isUnevaluable = ({ node, scope }: DecidingPart): boolean => typeof evaluate(node, scope) !== 'boolean'

/**
 * Describes an `&&` or an `||`. In a true `a && b` or a false `a || b`, the operands are wrong only together, so they are joined.
 * Otherwise each wrong operand is enough, and the one that explains most is chosen.
 */
function operatorBreach(part: DecidingPart, operator: string): Breach {
  const operands = operandsOf(part.node, operator).map((node) => ({ ...part, node }))
  const wrong = operands.filter(hasWrongValue).map(partBreach)
  const withErrors = (): readonly Breach[] => [...wrong, ...operands.filter(isUnevaluable).map(partBreach)]
  if (operator === (part.actual ? '_&&_' : '_||_')) return jointBreach(withErrors(), part.items.length > 0)
  // If `x` is missing in `has(x) && x > 1`, only `x > 1` says what is wanted, although it cannot be evaluated. So it is included.
  return worstBreach(wrong.every(({ isGuard, isOmission }) => isGuard || isOmission) ? withErrors() : wrong)
}

/** The tests of a search, applied to one item of its list. */
const partForItem = (
  { scope, items }: DecidingPart,
  search: ItemSearch,
  item: Value,
  actual: boolean,
): DecidingPart => ({
  node: allOf(search.tests),
  scope: scopeWithItem(scope, search, item),
  actual,
  items: kubeObjectOf(item) ? [...items, item] : items,
})

/** Describes a search that must find no item and has found some, as in a false `all` or a true `exists`. */
function foundItemBreach(part: DecidingPart, search: ItemSearch): Breach | undefined {
  const { node, scope } = part
  const list = evaluate(search.list, scope)
  if (!isList(list)) return undefined
  const parts = (node.kind === 'walk' ? scope.itemsOf(node, list) : list).map((item) =>
    partForItem(part, search, item, true),
  )
  const found = parts.some(hasWrongValue) ? parts.filter(hasWrongValue) : parts.filter(isUnevaluable)
  if (found.length === 0) return undefined
  const breach = breachOfItems(found, partBreach)
  // If the item is only a string in a list of an object, such as a capability, its breach names no field. Undefined lets the caller
  // describe the list as a field of that object instead.
  return breach.isGuard && !breach.cause && part.items.length === found[0]!.items.length && part.items.length > 0
    ? undefined
    : breach
}

/**
 * Describes a search that must find an item and has found none, as in a false `exists`.
 *
 * If an item has the right name and fails another test, it is a near miss, and what is wrong with it may be the best description.
 * Otherwise an object is lacking. If the search is inside another macro, it is lacking for the item of that macro (`outer`), as a
 * PodDisruptionBudget is for a Deployment.
 */
function missingItemBreach(part: DecidingPart, search: ItemSearch): Breach | undefined {
  const { scope, items } = part
  const candidates = candidatesOf(search, scope)
  const objects = kubeObjectsIn(candidates)
  const kind = objects[0]?.kind ?? listedKind(search.list)
  const [outer] = kubeObjectsIn(items)
  const isNamed = search.tests.some((test) => selectsByIdentity(test))
  const first = candidates
    .slice(0, 1)
    .map((item) => partForItem(part, search, item, false))
    .find((one) => hasWrongValue(one) || isUnevaluable(one))
  const nearMiss = first && (isNamed || !outer) ? partBreach(first) : undefined
  if (outer && (nearMiss || !kind)) return nearMiss
  const list = fullCode(celSource(search.list))
  const test = fullCode(scope.mask(search.tests.map(celSource).join(' && ') || 'true'))
  const sentence = say(`No item of ${list} satisfies ${test}.`, `${list}中没有任何一项满足${test}。`)
  if (!outer) return absenceBreach(scope.snapshot.world, sentence, objects, nearMiss, kind)
  // The cluster creates Pods and runs Jobs, so their lack is no gap in the manifests.
  if (kind === 'Pod' || kind === 'Job')
    return absenceBreach(scope.snapshot.world, forItem(outer, sentence), [...objects, outer], undefined)
  return {
    ...breachAbout('state', [outer], forItem(outer, sentence)),
    isOmission: true,
    counterpartKind: kind,
    cause: counterpartCause(outer, kind!),
  }
}

/** Describes an `exists`, an `all` or a comparison of a list's size. Undefined for any other part. */
function listBreach(part: DecidingPart): Breach | undefined {
  const { node, scope, actual } = part
  if (node.kind === 'walk' && node.names.length === 1 && ['exists', 'all'].includes(node.name))
    return (actual === (node.name === 'exists') ? foundItemBreach : missingItemBreach)(part, searchOf(node))
  const count = countIn(part)
  if (!count) return undefined
  const counting = withItem(part, countBreach(count, scope))
  // If no item is allowed, or if one is required and none is found, the count only asks whether an item exists. It is then examined like
  // `exists`, below. Any other count is described by its numbers.
  if (count.allowed > 1 || (count.allowed === 1 && count.found > 0)) return counting
  const breach = (count.allowed === 0 ? foundItemBreach : missingItemBreach)(part, searchOf(count.list))
  return breach && counting ? { ...breach, sentence: counting.sentence } : breach
}

/** Rewrites `!a`, `a == false` or `test ? a : b` as the parts whose values it passes on. Undefined for anything else. */
function innerPart(part: DecidingPart): DecidingPart | undefined {
  const { node, scope, actual } = part
  if (node.kind !== 'call') return undefined
  const { name, args } = node
  if (name === '!_') return { ...part, node: args[0]!, actual: !actual }
  const isConstant = (side: Node): boolean => side.kind === 'literal' && typeof side.value === 'boolean'
  if (name !== '_?_:_' && !(COMPARISONS.includes(name) && args.some(isConstant))) return undefined
  const test = args.find((side) => !isConstant(side))
  const value = test && evaluate(test, scope)
  if (!test || test.kind === 'field' || typeof value !== 'boolean') return undefined
  const branch = name === '_?_:_' ? args[value ? 1 : 2]! : undefined
  const tests = [...testsFor(test, value), ...(branch && !isConstant(branch) ? testsFor(branch, actual) : [])]
  return { ...part, node: allOf(tests), actual: true }
}

function partBreach(part: DecidingPart): Breach {
  const { node } = part
  const inner = innerPart(part)
  if (inner) return partBreach(inner)
  if (node.kind === 'call' && isCallOf(node, '_||_', '_&&_')) return operatorBreach(part, node.name)
  return listBreach(part) ?? testBreach(part)
}

const OMITTED_FIELD: DetectedCause = detected({ type: 'unevaluable-condition' })

/**
 * Describes a condition that does not have the value `expected`. A condition on connections can be evaluated in a narrow and in a wide
 * way (`scopesOf`), and the first that gives the wrong value is used.
 */
function conditionBreach(
  { source, text }: CelCondition,
  { snapshot, monitor, explanation }: Violation,
  expected: boolean,
): Breach {
  // A condition without a syntax tree is written as a partial object, and not in CEL.
  if (!('root' in source)) return partialObjectBreach(source, text, snapshot)
  for (const scope of scopesOf(source, snapshot, explanation.lateItems)) {
    const value = evaluate(source.root, scope)
    if (value === expected) continue
    const breach = partBreach({ node: source.root, scope, actual: !expected, items: [] })
    const lacksField = isErrorValue(value) && isMissingKeyError(value.errorMessage)
    // If the condition reads a field that does not exist, advice about that is added. An expectation with a deadline gets none, because
    // there a missing field only means "not yet".
    if (!lacksField || breach.type !== 'state' || 'within' in monitor.expectation) return breach
    const { cause = OMITTED_FIELD } = breach
    return { ...breach, cause: { ...cause, suggested: [...cause.suggested, ...OMITTED_FIELD.suggested] } }
  }
  return breachAbout('state', [], say('The condition was not met in time.', '条件没有及时得到满足。'))
}

/**
 * Describes a violation. `refused`, `converges` and `steady` have their own descriptions, and all others are described by their
 * condition.
 */
export function breachOf(violation: Violation): Breach {
  const { monitor, snapshot, explanation } = violation
  const { expectation, lastChangedObject, extremes } = monitor
  if (expectation.is === 'refused') return refusalBreach(snapshot.world, expectation.reason, explanation.request)
  if (expectation.is === 'converges') {
    const title = kindAndName(lastChangedObject!)
    return breachAbout(
      'unrest',
      [lastChangedObject!],
      say(`The cluster has not come to rest: ${title} is still changing.`, `集群没有稳定下来：${title}仍在变化。`),
    )
  }
  if (expectation.is === 'steady') {
    const [longest = []] = [...(extremes?.values() ?? [])].sort((one, other) => other.length - one.length)
    // The list has the first value, each value at which the number turned, and the latest. It is cut to one reversal more than is allowed.
    const values = longest.slice(0, expectation.maxReversals + 3).join(' → ')
    return breachAbout(
      'unrest',
      [],
      say(`The number goes up and down instead of settling: ${values}.`, `数值来回变化，无法稳定：${values}。`),
    )
  }
  const judged = { ...violation, snapshot: withMeasuredPeriod(snapshot, monitor) }
  return conditionBreach(requiredConditionOf(expectation), judged, expectation.is !== 'never')
}
