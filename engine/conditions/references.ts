/**
 * Finds the selectors, Services, resources and objects that a CEL condition of a test names, and makes a
 * `NameReference` for each, which tests whether it matches in a `Snapshot` of the simulated cluster. If one never
 * matches in any run, the condition holds vacuously, usually because of a typo. A `walk` node is a CEL macro such as
 * `all`.
 */

import { evaluate as evaluateCel } from '../lang/cel/interpreter.ts'
import type { Call, Comprehension, Node } from '../lang/cel/parser.ts'
import { childrenOf } from '../lang/cel/tree.ts'
import type { Value } from '../lang/cel/values.ts'
import { closestName } from '../std/did-you-mean.ts'
import { sortedKeys } from '../std/sorted.ts'
import { accessReferences } from './access-references.ts'
import { allowListAt, writtenAllowList } from './allowed/calls.ts'
import { allowListReferences } from './allowed/references.ts'
import { answersReference, reachesReferences } from './connections/destination-references.ts'
import { bodyOf, type Expression, widestReadingOf } from './evaluate.ts'
import { type AccessQuery, accessOf, isAccessMistake } from './functions/access.ts'
import { accessIn, type CelEnvironment, kubeObjectsIn, selectionIn, workloadsFor } from './functions/library.ts'
import { containersAtStart } from './functions/lost-data.ts'
import { allWorkloads, type Snapshot, visibleObjects } from './functions/objects.ts'
import {
  ALLOW_LIST_METHODS,
  allNodes,
  COMPARISONS,
  celSource,
  freeNames,
  isCallOf,
  operandsOf,
  stringLiteral,
} from './functions/syntax.ts'
import {
  containerReferences,
  countReferences,
  type EvaluateNode,
  existsMeantBy,
  type Locals,
  localsIn,
  macroReferences,
} from './list-references.ts'
import { type NameReference, objectsReference, selectorReference } from './name-reference.ts'
import type { AccessMistake, CallMistake } from './problems/invalid-call.ts'
import { newContext } from './questions.ts'

const resourceReference = (resource: string): NameReference =>
  objectsReference(
    (snapshot) => visibleObjects(snapshot, resource),
    ({ world }) => {
      const otherResources = sortedKeys(world.server.store.collections).filter((name) => name !== resource)
      return { type: 'resource-without-objects', resource, suggestion: closestName(resource, otherResources) }
    },
  )

function workloadsReference(reference: string | undefined): NameReference {
  const namesIn = (snapshot: Snapshot) => allWorkloads(snapshot).map(({ kind, metadata }) => `${kind}/${metadata.name}`)
  return objectsReference(
    (snapshot) => workloadsFor(snapshot, reference),
    (snapshot) => ({
      type: 'unknown-workload',
      workload: reference,
      suggestion: closestName(reference ?? '', namesIn(snapshot)),
    }),
  )
}

const containerReference = (workload: string, container: string): NameReference => ({
  matches: (snapshot) => containersAtStart(snapshot, workload).includes(container),
  mismatchIn: (snapshot) => ({
    type: 'value-never-seen',
    field: 'the name of a container',
    value: container,
    list: workload,
    suggestion: closestName(container, containersAtStart(snapshot, workload)),
  }),
})

/** Parses the arguments of a call of `can`. Arguments that are not constants are replaced with valid placeholders. */
function constantAccess({ name, args }: Call, { functions }: CelEnvironment): AccessQuery | AccessMistake | undefined {
  if (name !== 'can') return undefined
  const isConstant = (node: Node): boolean => allNodes(node).every(({ kind }) => kind === 'literal' || kind === 'map')
  const placeholders = ['group:system:authenticated', 'get', '*']
  return accessOf(
    args.map((node, index) => (isConstant(node) ? evaluateCel(node, { names: {}, functions }) : placeholders[index])),
  )
}

/** The first wrong argument that can be found without a cluster. */
export function callMistakeIn(root: Node, celEnvironment: CelEnvironment): CallMistake | undefined {
  for (const node of allNodes(root)) {
    const access = node.kind === 'call' && constantAccess(node, celEnvironment)
    if (access && isAccessMistake(access)) return { type: 'invalid-can-call', mistake: access }
    const list = node.kind === 'call' && writtenAllowList(node, celEnvironment.functions)
    if (list && 'mistake' in list) return list
  }
  return undefined
}

interface Analysis extends Expression {
  readonly evaluate: EvaluateNode
}

/** A call is certainly no ban if the whole condition needs it to be true. */
const mayBeBan = (expression: Expression, call: Call): boolean =>
  expression.expected === false ||
  (expression.expected === true && !operandsOf(bodyOf(expression), '_&&_').includes(call))

/** `values` are those of the arguments, as far as they are known. */
function callReferences(
  analysis: Analysis,
  call: Call,
  values: readonly (Value | undefined)[],
  locals?: Locals,
): readonly NameReference[] {
  const {
    evaluate,
    celEnvironment: { probes },
  } = analysis
  const { name, target } = call
  const [first, second] = values.map((value) => (typeof value === 'string' ? value : undefined))
  const selection = values[0] === undefined ? undefined : selectionIn(values[0])
  // `[p].labelled(…)` tests one object, and selects none.
  if (name === 'labelled' && selection && target && target.kind !== 'list')
    return [
      selectorReference(selection, (snapshot) => kubeObjectsIn(evaluate(target, snapshot, locals)), celSource(target)),
    ]
  if (name === 'reaches' && selection && second !== undefined)
    return reachesReferences(probes, selection, second, mayBeBan(analysis, call))
  if (name === 'rolledOut' && (values.length === 0 || first !== undefined)) return [workloadsReference(first)]
  if (first === undefined) return []
  if (name === 'lostData')
    return [workloadsReference(first), ...(second === undefined ? [] : [containerReference(first, second)])]
  if (name === 'objects') return [resourceReference(first)]
  return name === 'answers' ? [answersReference(probes(first))] : []
}

const referencesOfAccess = (access: AccessQuery | AccessMistake): readonly NameReference[] =>
  isAccessMistake(access) ? [] : accessReferences(access)

/** A call whose arguments are computed, as in `labelled('app=' + d.metadata.name)`, must match for at least one item. */
function computedReference(analysis: Analysis, call: Call, loops: readonly Comprehension[]): NameReference {
  const { evaluate } = analysis
  const unmatchedWith = (snapshot: Snapshot, locals: Locals): NameReference | undefined => {
    const list = allowListAt(call, (node) => evaluate(node, snapshot, locals))
    if (list) return allowListReferences(list).find(({ matches }) => !matches(snapshot))
    const values = call.args.map((argument) => evaluate(argument, snapshot, locals))
    const references =
      call.name === 'can' ? referencesOfAccess(accessIn(values)) : callReferences(analysis, call, values, locals)
    return references.find(({ matches }) => !matches(snapshot))
  }
  return {
    matches: (snapshot) => {
      const [first] = localsIn(evaluate, snapshot, loops)
      // A filter or a field that has no items, as in "no privileged Pod can …", is no sign of a typo.
      if (!first) return loops.some(({ range }) => range.kind === 'walk' || readsVariableOf(loops, range))
      for (const locals of localsIn(evaluate, snapshot, loops)) if (!unmatchedWith(snapshot, locals)) return true
      return false
    },
    mismatchIn: (snapshot) => {
      const [locals] = localsIn(evaluate, snapshot, loops)
      return (
        (locals && unmatchedWith(snapshot, locals)?.mismatchIn(snapshot)) ?? {
          type: 'empty-list',
          list: celSource(loops.at(-1)?.range ?? call),
        }
      )
    },
  }
}

/** The variable `ready` tests nothing if the Check has no manifests. */
const MANIFESTS_REFERENCE: NameReference = {
  matches: ({ applied, objectWithUnknownReadiness }) => applied.length > 0 || objectWithUnknownReadiness !== undefined,
  mismatchIn: () => ({ type: 'ready-without-manifests' }),
}

const readsVariableOf = (loops: readonly Comprehension[], node: Node): boolean =>
  freeNames(node).some((name) => loops.some(({ names }) => names.includes(name)))

/** If the list of a `forEach` is written out, any of its items can be misspelt, so each must match by itself. */
function loopsByWrittenItem(
  { root, isForEach }: Expression,
  loops: readonly Comprehension[],
): readonly (readonly Comprehension[])[] {
  const [outermost, ...inner] = loops
  if (!isForEach || outermost !== root || outermost.range.kind !== 'list') return [loops]
  const { range } = outermost
  return range.items.map((item) => [{ ...outermost, range: { ...range, items: [item] } }, ...inner])
}

function referencesOfCall(analysis: Analysis, call: Call, loops: readonly Comprehension[]): readonly NameReference[] {
  if (isCallOf(call, ...ALLOW_LIST_METHODS)) {
    const list = writtenAllowList(call, analysis.celEnvironment.functions)
    if (list && 'entries' in list) return allowListReferences(list)
    return loopsByWrittenItem(analysis, loops).map((one) => computedReference(analysis, call, one))
  }
  const access = constantAccess(call, analysis.celEnvironment)
  const ofAccess = access ? referencesOfAccess(access) : []
  if (!readsVariableOf(loops, call))
    return COMPARISONS.includes(call.name)
      ? countReferences(call, analysis.evaluate)
      : [...ofAccess, ...callReferences(analysis, call, call.args.map(stringLiteral))]
  const hasNames =
    isCallOf(call, 'labelled', 'reaches', 'answers', 'can') && loops.every(({ names }) => names.length === 1)
  return hasNames
    ? [...ofAccess, ...loopsByWrittenItem(analysis, loops).map((one) => computedReference(analysis, call, one))]
    : ofAccess
}

function referencesIn(analysis: Analysis, node: Node, loops: readonly Comprehension[]): readonly NameReference[] {
  const exists = node.kind === 'call' && COMPARISONS.includes(node.name) && existsMeantBy(node)
  if (exists) return referencesIn(analysis, exists, loops)
  const { evaluate, isForEach, root } = analysis
  const inner = childrenOf(node).flatMap((child) =>
    referencesIn(analysis, child, node.kind === 'walk' && child !== node.range ? [...loops, node] : loops),
  )
  if (node.kind === 'call') return [...inner, ...referencesOfCall(analysis, node, loops)]
  if (node.kind === 'walk' && readsVariableOf(loops, node.range))
    return [...inner, ...containerReferences(node, loops, evaluate)]
  if (node.kind === 'walk') return [...inner, ...macroReferences(node, evaluate, isForEach && node === root)]
  return node.kind === 'name' && node.name === 'ready' ? [MANIFESTS_REFERENCE] : inner
}

/** Inner references come first. */
export function nameReferencesIn(expression: Expression): readonly NameReference[] {
  const { bindContext, functions } = expression.celEnvironment
  const evaluate: EvaluateNode = (node, snapshot, locals) =>
    evaluateCel(node, {
      names: { ...bindContext(newContext(snapshot, widestReadingOf(expression))), ...locals },
      functions,
    })
  return referencesIn({ ...expression, evaluate }, expression.root, [])
}
