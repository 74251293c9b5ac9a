/** Says what is wrong in the state that violates an expectation, from the parts of its condition that decide the value. */

import type { KubeObject } from '../../../../api/object.ts'
import { allowListAt } from '../../../../conditions/allowed/calls.ts'
import type { CelCondition } from '../../../../conditions/expression.ts'
import type { AccessQuery } from '../../../../conditions/functions/access.ts'
import {
  accessIn,
  kubeObjectOf,
  kubeObjectsIn,
  selectionIn,
  workloadsFor,
} from '../../../../conditions/functions/library.ts'
import {
  objectAt,
  pendingRollout,
  readinessAt,
  type Snapshot,
  shortTitle,
} from '../../../../conditions/functions/objects.ts'
import { allNodes, COMPARISONS, celSource } from '../../../../conditions/functions/syntax.ts'
import { type TrafficQuery, trafficCallsIn } from '../../../../conditions/functions/traffic-queries.ts'
import { code, fullCode } from '../../../../diagnosis/text/cause-text.ts'
import { evaluate } from '../../../../lang/cel/interpreter.ts'
import type { Call, Comprehension, Node } from '../../../../lang/cel/parser.ts'
import { isErrorValue, isList } from '../../../../lang/cel/values.ts'
import type { Sentence } from '../../../model/recorded-run.ts'
import type { Violator } from '../../explain/call-violators.ts'
import { celValueText, type ExplanationScope, scopesOf } from '../../explain/explain.ts'
import { violatorsOf } from '../../explain/violators.ts'
import { soughtName } from '../../playback/properties/measured-values.ts'
import type { Violation } from '../../run/check-run.ts'
import { withMeasuredPeriod } from '../../run/measured-period.ts'
import { requiredConditionOf } from '../../run/satisfaction.ts'
import { fieldOf } from '../words/causes.ts'
import type { Breach } from '../words/model.ts'
import { measurementSentence } from '../words/requests.ts'
import { kindAndName, paragraph, say, subjectFor, zh } from '../words/sentences.ts'
import { accessBreach, refusalBreach } from './access.ts'
import { allowListBreach } from './allow-lists.ts'
import { connectionBreach } from './connections.ts'
import { countBreach } from './counts.ts'
import { fieldBreach, partialObjectBreach, requirementWords } from './fields.ts'
import { dataBreach } from './lost-data.ts'

interface DecidingPart {
  readonly node: Node
  readonly scope: ExplanationScope
  /** The value that it has, and should not have. */
  readonly actual: boolean
  /** The object of the outermost `all` or `exists`. */
  readonly item?: KubeObject | undefined
  /** The object that a false `exists` asks for by name. */
  readonly sought?: KubeObject | undefined
}

/** There are several if a change of any one would do, as for a false `a || b`. */
function decidingParts(part: DecidingPart): readonly DecidingPart[] {
  const { node, scope, actual } = part
  const decides = (inner: Node): boolean => evaluate(inner, scope) !== !actual
  if (node.kind === 'call' && node.name === '!_')
    return decidingParts({ ...part, node: node.args[0]!, actual: !actual })
  if (node.kind === 'call' && (node.name === '_||_' || node.name === '_&&_')) {
    const needsOne = node.name === (actual ? '_||_' : '_&&_')
    const operands = node.args.filter((operand) => decides(operand)).slice(0, needsOne ? 1 : 2)
    return operands.flatMap((operand) => decidingParts({ ...part, node: operand }))
  }
  return partsOfSoughtItem(part) ?? partsOfDecidingItem(part)
}

/** In `exists(d, d.metadata.name == 'web' && …)`, the rest of the test decides. */
function partsOfSoughtItem({ node, scope, actual, item }: DecidingPart): readonly DecidingPart[] | undefined {
  if (node.kind !== 'walk' || node.name !== 'exists' || actual || item || node.names.length > 1) return undefined
  const test = node.steps[0]!
  const name = allNodes(test).map(soughtName).find(Boolean)
  const list = evaluate(node.range, scope)
  const found =
    name && isList(list)
      ? [...scope.itemsOf(node, list)].find((one) => kubeObjectOf(one)?.metadata.name === name)
      : undefined
  if (!found) return undefined
  const inner = { ...scope, names: { ...scope.names, [node.names[0]!]: found } }
  return decidingParts({ node: test, scope: inner, actual, sought: kubeObjectOf(found) })
}

function partsOfDecidingItem(part: DecidingPart): readonly DecidingPart[] {
  const { node, scope, actual } = part
  if (node.kind !== 'walk' || node.name !== (actual ? 'exists' : 'all') || node.names.length > 1) return [part]
  const list = evaluate(node.range, scope)
  for (const item of isList(list) ? scope.itemsOf(node, list) : []) {
    const inner = { ...scope, names: { ...scope.names, [node.names[0]!]: item } }
    if (evaluate(node.steps[0]!, inner) !== !actual)
      return decidingParts({ node: node.steps[0]!, scope: inner, actual, item: part.item ?? kubeObjectOf(item) })
  }
  return [part]
}

const breachAbout = (type: Breach['type'], objects: readonly KubeObject[], sentence: Sentence): Breach => ({
  type,
  objects,
  sentence,
  subjects: objects.slice(0, 3).map((object) => subjectFor(object)),
})

const unreadyBreach = (object: KubeObject): Breach =>
  breachAbout('shortage', [object], say(`${kindAndName(object)} is not ready.`, `${kindAndName(object)}未就绪。`))

function manifestsBreach({ world, applied }: Snapshot): Breach | undefined {
  const unready = applied.filter((ref) => readinessAt(world, ref).status === 'not ready')
  const ref = unready.find(({ resource }) => resource !== 'services') ?? unready[0]
  if (!ref) return undefined
  const object = objectAt(world, ref)
  const name = code(`${ref.resource} ${ref.key}`)
  return object
    ? unreadyBreach(object)
    : breachAbout('shortage', [], say(`${name} no longer exists.`, `${name}已不存在。`))
}

function callBreach(call: Call, { scope, actual }: DecidingPart): Breach | undefined {
  const { snapshot } = scope
  const { name } = call
  if (isErrorValue(evaluate(call, scope))) return undefined
  const query = trafficCallsIn(call).find((one): one is TrafficQuery => 'source' in one)
  if (query) return breachAbout('requests', [], measurementSentence(snapshot, query))
  if (COMPARISONS.includes(name)) return countBreach(call, scope)
  const list = allowListAt(call, (node) => evaluate(node, scope))
  if (list) return allowListBreach(snapshot, list)
  const values = call.args.map((argument) => evaluate(argument, scope))
  const [first, second] = values
  if (name === 'can') return accessBreach(snapshot.world, accessIn(values) as AccessQuery, actual)
  if (name === 'answers') return connectionBreach(scope, actual, first as string)
  if (name === 'reaches') return connectionBreach(scope, actual, second as string, selectionIn(first!))
  if (actual) return name === 'lostData' ? dataBreach(snapshot, ...(values as [string, string, string])) : undefined
  const pending = name === 'rolledOut' && workloadsFor(snapshot, first).find(pendingRollout)
  if (pending)
    return breachAbout(
      'shortage',
      [pending],
      say(`The rollout of ${kindAndName(pending)} has not finished.`, `${kindAndName(pending)}的更新尚未完成。`),
    )
  const object = name === 'ready' && first !== undefined ? kubeObjectOf(first) : undefined
  return object && unreadyBreach(object)
}

const READY_COUNTS = ['readyReplicas', 'availableReplicas', 'numberReady', 'numberAvailable']

/** A condition may also count ready Pods through the status of their workload, or ask whether one exists. */
function asShortage({ node, scope, actual }: DecidingPart): Partial<Breach> {
  const names = allNodes(node).flatMap((inner) => ('name' in inner ? inner.name : []))
  if (node.kind === 'walk')
    return !actual && names.some((name) => name === 'ready' || READY_COUNTS.includes(name))
      ? { type: 'shortage', needed: 1 }
      : {}
  if (node.kind !== 'call' || !COMPARISONS.includes(node.name) || !names.some((name) => READY_COUNTS.includes(name)))
    return {}
  const limit = node.args[1]!.kind === 'literal' ? Number(evaluate(node.args[1]!, scope)) : undefined
  return {
    type: 'shortage',
    needed: limit === undefined ? 0 : Math.max(1, limit + Number(['_>_', '_<=_'].includes(node.name))),
  }
}

function absenceBreach(node: Comprehension, scope: ExplanationScope, item: KubeObject | undefined): Breach {
  const list = fullCode(celSource(node.range))
  const test = fullCode(scope.mask(celSource(node.steps[0]!)))
  const name = soughtName(node.steps[0]!)
  const sentence = name
    ? say(`There is no ${code(name)} among the ${list}.`, `${list}中没有${code(name)}。`)
    : say(`No item of ${list} satisfies ${test}.`, `${list}中没有任何一项满足${test}。`)
  if (!item) return breachAbout('state', kubeObjectsIn(evaluate(node.range, scope)), sentence)
  const lack = say(
    `${kindAndName(item)} needs a matching item in ${list}, and has none.`,
    `${kindAndName(item)}需要${list}中有与之匹配的一项，但实际没有。`,
  )
  const cure = say(
    `Add one for ${kindAndName(item)}, or correct the one that was meant for it.`,
    `为${kindAndName(item)}添加一项，或修正本应与它匹配的那一项。`,
  )
  // The cluster writes Pods and statuses, so a user cannot add those to a manifest.
  const isWritten = !allNodes(node.range).some(
    (inner) => 'name' in inner && ['status', 'pods', 'runningPods'].includes(inner.name),
  )
  return {
    ...breachAbout('state', [item], forItem(item, sentence)),
    cause: isWritten ? { type: 'missing-counterpart', ...fieldOf(item), sentence: lack, cure } : undefined,
  }
}

/** For a part that no function of the library explains: what it requires, and the values that it compares. */
function plainBreach({ node, scope, actual, item }: DecidingPart, violators: readonly Violator[]): Breach {
  const { world } = scope.snapshot
  const requirement = requirementWords(scope.mask(celSource(node)), actual)
  if (node.kind === 'walk' && node.name === 'exists' && !actual) return absenceBreach(node, scope, item)
  if (item && actual && soughtName(node))
    return breachAbout('state', [item], say(`${kindAndName(item)} exists.`, `${kindAndName(item)}存在。`))
  if (item)
    return fieldBreach(
      world,
      item,
      violators.find(({ object }) => shortTitle(object) === shortTitle(item))?.path ?? [],
      requirement,
    )
  const sides =
    node.kind === 'call' && COMPARISONS.includes(node.name) ? node.args.filter(({ kind }) => kind !== 'literal') : []
  const values = sides.map((side) => {
    const value = evaluate(side, scope)
    const source = fullCode(celSource(side))
    if (isErrorValue(value) && side.kind === 'field' && READY_COUNTS.includes(side.name))
      return say(
        `${source} has no value: Kubernetes omits a count of 0.`,
        `${source}没有值：Kubernetes会省略为0的计数。`,
      )
    if (isErrorValue(value)) return say(`${source} has no value.`, `${source}没有值。`)
    return say(
      `${source} is ${fullCode(celValueText(value, scope.mask))}.`,
      `${source}的值是${fullCode(celValueText(value, scope.mask))}。`,
    )
  })
  return breachAbout(
    'state',
    [],
    paragraph(
      ...values,
      say(`That breaks the condition, which ${requirement.en}.`, `这违反了条件：它${zh(requirement)}。`),
    ),
  )
}

const forItem = (item: KubeObject | undefined, sentence: Sentence): Sentence =>
  item ? say(`For ${kindAndName(item)}: ${sentence.en}`, `对于${kindAndName(item)}：${zh(sentence)}`) : sentence

function partBreach(part: DecidingPart, violators: readonly Violator[]): Breach {
  const { node, scope, item, sought } = part
  if (sought) {
    const breach = partBreach({ ...part, sought: undefined }, violators)
    return { ...breach, sentence: forItem(sought, breach.sentence), objects: [sought, ...breach.objects] }
  }
  if (node.kind === 'name' && node.name === 'ready')
    return manifestsBreach(scope.snapshot) ?? plainBreach(part, violators)
  const known = node.kind === 'call' && callBreach(node, part)
  if (!known) return { ...plainBreach(part, violators), ...asShortage(part) }
  if (!item || known.type === 'rule' || known.objects.includes(item)) return known
  return {
    ...known,
    sentence: forItem(item, known.sentence),
    objects: [...known.objects, item],
    subjects: [subjectFor(item), ...known.subjects],
  }
}

function conditionBreach(
  condition: CelCondition,
  { snapshot, explanation: { lateItems } }: Violation,
  expected: boolean,
): Breach {
  const { source, text } = condition
  if (!('root' in source)) return partialObjectBreach(source, text, snapshot)
  const violators = violatorsOf(condition, snapshot, expected, lateItems)
  for (const scope of scopesOf(source, snapshot, lateItems)) {
    if (evaluate(source.root, scope) === expected) continue
    const parts = decidingParts({ node: source.root, scope, actual: !expected })
    // Within one object, the earlier operands are usually guards, as in `!has(x) || x > 1`.
    const breaches = parts.slice(parts.at(-1)?.item ? -1 : -2).map((part) => partBreach(part, violators))
    const main = breaches.findLast(({ type }) => type !== 'state') ?? breaches[0]
    if (main)
      return {
        ...main,
        sentence: paragraph(...breaches.map(({ sentence }) => sentence)),
        objects: breaches.flatMap(({ objects }) => objects),
      }
  }
  return breachAbout('state', [], say('The condition was not met in time.', '条件没有及时得到满足。'))
}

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
