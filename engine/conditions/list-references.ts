/**
 * Finds what a macro or a count needs in order to test anything: a list with items, and items that its selection picks. The spellings of one
 * question, such as `exists`, `all` and the size of a `filter`, need the same.
 */

import type { Call, Comprehension, Node } from '../lang/cel/parser.ts'
import { isList, isMap, type Value } from '../lang/cel/values.ts'
import { closestName } from '../std/did-you-mean.ts'
import { listCountedBy, listRequiredEmpty } from './functions/empty-list.ts'
import { type Snapshot, visibleObjects } from './functions/objects.ts'
import { allNodes, celSource, isCallOf, operandsOf, stringLiteral } from './functions/syntax.ts'
import { absentNameReference, type NameReference } from './name-reference.ts'

export type Locals = Readonly<Record<string, Value>>

export type EvaluateNode = (node: Node, snapshot: Snapshot, locals?: Locals) => Value

/** What a macro iterates over: the items of a list, or the keys of a map. */
function rangeItems(value: Value): readonly Value[] {
  if (isList(value)) return value
  return isMap(value) ? [...value.keys()] : []
}

/** Each combination of values that the variables of the enclosing macros take. */
export function* localsIn(
  evaluate: EvaluateNode,
  snapshot: Snapshot,
  [outermost, ...inner]: readonly Comprehension[],
  locals: Locals = {},
): Iterable<Locals> {
  if (!outermost) yield locals
  else
    for (const item of rangeItems(evaluate(outermost.range, snapshot, locals)))
      yield* localsIn(evaluate, snapshot, inner, { ...locals, [outermost.names[0]!]: item })
}

const nonEmptyReference = (range: Node, evaluate: EvaluateNode): NameReference => ({
  matches: (snapshot) => rangeItems(evaluate(range, snapshot)).length > 0,
  mismatchIn: () => ({ type: 'empty-list', list: celSource(range) }),
})

/** A test that picks items by their name, namespace or label, as in `d.metadata.name == 'web' && …`. */
interface Guard {
  readonly term: Node
  readonly field: Node
  readonly value: string
  /** It tests a part of the text, as `startsWith` does. */
  readonly isPartial: boolean
}

const TEXT_TESTS = ['startsWith', 'endsWith', 'contains', 'matches']

/** A term that has the value `picks` only where a field has, or resembles, a constant text. */
function guardOf(term: Node, picks: boolean, test: Node = term): Guard | undefined {
  if (test.kind !== 'call') return undefined
  if (test.name === '!_') return guardOf(term, !picks, test.args[0]!)
  if (!isCallOf(test, ...(picks ? ['_==_', ...TEXT_TESTS] : ['_!=_']))) return undefined
  const sides = test.target ? [test.target, ...test.args] : test.args
  const [value] = sides.flatMap((side) => stringLiteral(side) ?? [])
  const field = sides.find(({ kind }) => kind !== 'literal')
  return value && field ? { term, field, value, isPartial: test.target !== undefined } : undefined
}

/** `p.metadata.labels.app`, also for `p.metadata.?labels.?app.orValue('')`. */
const pathOf = (field: Node): string =>
  allNodes(field)
    .flatMap((node) => (node.kind === 'name' || node.kind === 'field' ? node.name : []))
    .join('.')

/** `all` picks by excluding the other items: `d.metadata.name != 'web' || …`. */
const pickingValueOf = ({ name }: Comprehension): boolean => name !== 'all'

/** A term of `all` may also be written as the negation of the terms of `exists`. */
function termsOf(walk: Comprehension): readonly Node[] {
  const body = walk.steps[0]!
  if (pickingValueOf(walk)) return operandsOf(body, '_&&_')
  if (body.kind !== 'call' || body.name !== '!_') return operandsOf(body, '_||_')
  return operandsOf(body.args[0]!, '_&&_').map((term) => ({ ...body, args: [term] }))
}

function guardsOf(walk: Comprehension, identity: RegExp): readonly Guard[] {
  if (walk.names.length > 1) return []
  return termsOf(walk)
    .flatMap((term) => guardOf(term, pickingValueOf(walk)) ?? [])
    .filter(({ field }) => pathOf(field).startsWith(`${walk.names[0]}.`) && identity.test(pathOf(field)))
}

const valuesOf = (
  { field }: Guard,
  loops: readonly Comprehension[],
  evaluate: EvaluateNode,
  snapshot: Snapshot,
): readonly string[] =>
  [...localsIn(evaluate, snapshot, loops)]
    .map((locals) => evaluate(field, snapshot, locals))
    .filter((value) => typeof value === 'string')

/** The guard belongs to the last of the `loops`. */
function guardReference(guard: Guard, loops: readonly Comprehension[], evaluate: EvaluateNode): NameReference {
  const { term, field, value } = guard
  const walk = loops.at(-1)!
  return {
    matches: (snapshot) =>
      [...localsIn(evaluate, snapshot, loops)].some(
        (locals) => evaluate(term, snapshot, locals) === pickingValueOf(walk),
      ),
    mismatchIn: (snapshot) => ({
      type: 'value-never-seen',
      field: guard.isPartial ? `the tested part of ${celSource(field)}` : celSource(field),
      value,
      list: celSource(walk.range),
      suggestion: closestName(value, valuesOf(guard, loops, evaluate, snapshot)),
    }),
  }
}

const MIRRORED: Readonly<Record<string, string>> = { '_<_': '_>_', '_<=_': '_>=_', '_>_': '_<_', '_>=_': '_<=_' }

interface Count {
  readonly list: Node
  readonly asksWhetherEmpty: boolean
}

/** Reads a comparison of the size of a list with a constant, or of a list with `[]`. */
function countIn(comparison: Call): Count | undefined {
  const { name, args } = comparison
  const [left, right] = args
  if (left?.kind === 'literal' && isCallOf(right, 'size'))
    return countIn({ ...comparison, name: MIRRORED[name] ?? name, args: args.toReversed() })
  if (right?.kind === 'list' && right.items.length === 0) return { list: left!, asksWhetherEmpty: true }
  const list = listCountedBy(left)
  if (!list || right?.kind !== 'literal') return undefined
  return { list, asksWhetherEmpty: [true, false].some((expected) => listRequiredEmpty(comparison, expected)) }
}

/** The `exists` that a comparison such as `jobs.filter(…).size() > 0` stands for. */
export function existsMeantBy(comparison: Call): Comprehension | undefined {
  const { list, asksWhetherEmpty } = countIn(comparison) ?? {}
  return asksWhetherEmpty && list?.kind === 'walk' && list.name === 'filter' ? { ...list, name: 'exists' } : undefined
}

/** `jobs` in `jobs.filter(…).ready()`. */
function wholeListOf(node: Node): Node {
  if (node.kind === 'walk') return wholeListOf(node.range)
  return node.kind === 'call' && node.name === 'ready' ? wholeListOf(node.target ?? node.args[0]!) : node
}

function wholeListReferences(part: Node, evaluate: EvaluateNode): readonly NameReference[] {
  const list = wholeListOf(part)
  return list.kind === 'name' || isCallOf(list, 'runningPods') ? [nonEmptyReference(list, evaluate)] : []
}

/** "At most one Job" says nothing if there never is a Job. A comparison that asks whether the list is empty needs no item. */
export function countReferences(comparison: Call, evaluate: EvaluateNode): readonly NameReference[] {
  const count = countIn(comparison)
  return count && !count.asksWhetherEmpty ? wholeListReferences(count.list, evaluate) : []
}

/** A macro that has only guards asks whether such an item exists, and may well expect that none does. */
const asksForExistence = (walk: Comprehension, guards: readonly Guard[]): boolean =>
  walk.name !== 'filter' && guards.length === termsOf(walk).length

function absenceReference(guard: Guard, loops: readonly Comprehension[], evaluate: EvaluateNode): NameReference {
  const walk = loops.at(-1)!
  const namesIn = (snapshot: Snapshot): readonly string[] =>
    pathOf(guard.field).endsWith('.metadata.namespace')
      ? visibleObjects(snapshot, 'namespaces').map(({ metadata }) => metadata.name)
      : valuesOf(guard, loops, evaluate, snapshot)
  return absentNameReference(
    { field: celSource(guard.field), value: guard.value, list: celSource(walk.range) },
    namesIn,
  )
}

/** For a guard that may well pick what is forbidden, as in "no Pod whose name starts with debug is running". */
const optionalGuardReferences = (
  guard: Guard,
  loops: readonly Comprehension[],
  evaluate: EvaluateNode,
): readonly NameReference[] => [
  ...(guard.isPartial ? [] : [absenceReference(guard, loops, evaluate)]),
  { ...guardReference(guard, loops, evaluate), isOptional: true },
]

/** For a macro whose list does not depend on an enclosing one. */
export function macroReferences(
  walk: Comprehension,
  evaluate: EvaluateNode,
  isForEach: boolean,
): readonly NameReference[] {
  const guards = guardsOf(walk, /^\w+\.metadata\.(name$|namespace$|labels\b)/)
  const items = nonEmptyReference(walk.range, evaluate)
  if (asksForExistence(walk, guards))
    return [
      ...(isForEach ? [items] : []),
      ...guards.flatMap((guard) =>
        guard.isPartial ? optionalGuardReferences(guard, [walk], evaluate) : absenceReference(guard, [walk], evaluate),
      ),
    ]
  const picked = guards.flatMap((guard) =>
    guard.isPartial && walk.name !== 'all'
      ? optionalGuardReferences(guard, [walk], evaluate)
      : guardReference(guard, [walk], evaluate),
  )
  if (isForEach || walk.name === 'all') return [items, ...picked]
  return walk.name === 'exists' ? [...wholeListReferences(walk.range, evaluate), ...picked] : picked
}

/** For a macro inside `loops`. Other items than containers, such as variables, are often picked in order to forbid them. */
export function containerReferences(
  walk: Comprehension,
  loops: readonly Comprehension[],
  evaluate: EvaluateNode,
): readonly NameReference[] {
  const isOverContainers =
    /[cC]ontainer(s|Statuses)$/.test(pathOf(walk.range)) && loops.every(({ names }) => names.length === 1)
  const guards = isOverContainers ? guardsOf(walk, /^\w+\.name$/) : []
  if (asksForExistence(walk, guards)) return []
  const nested = [...loops, walk]
  return guards.flatMap((guard) =>
    walk.name === 'all' ? guardReference(guard, nested, evaluate) : optionalGuardReferences(guard, nested, evaluate),
  )
}
