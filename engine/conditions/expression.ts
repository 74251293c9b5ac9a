/**
 * Compiles the conditions of a Check: CEL expressions about a `Snapshot` of the simulated cluster, in which a variable
 * such as `pods` lists the objects of a kind.
 *
 * A condition can use the CEL libraries of Kubernetes, and can also compare an integer with a decimal number.
 */

import { jsonType } from '../api/expressions/native-type.ts'
import type { KubeObject } from '../api/object.ts'
import { resourceNameOf } from '../api/schema-table.ts'
import { type Node, parse } from '../lang/cel/parser.ts'
import { BOOL, isAny, listOf, type Type, typeText } from '../lang/cel/types.ts'
import { unique } from '../std/lists.ts'
import { isUrl } from './connections/connections.ts'
import { bodyOf, type ConditionValue, cachedEvaluator, type Expression } from './evaluate.ts'
import { createCelEnvironment, type ExpressionUsage, kindNamed } from './functions/library.ts'
import { objectAt, readinessAt, runningPods, type Snapshot, visibleObjects } from './functions/objects.ts'
import { allNodes, freeNames, isCallOf, operandsOf, stringLiteral } from './functions/syntax.ts'
import { type TrafficQuery, trafficCallsIn } from './functions/traffic-queries.ts'
import type { NameReference } from './name-reference.ts'
import type { PartialObject } from './partial/partial-object.ts'
import { isBanOnPodSpecs } from './pod-spec-bans.ts'
import type { ConditionMistake } from './problems/invalid-condition.ts'
import { callMistakeIn, nameReferencesIn } from './references.ts'
import { checkSource, syntaxMistake } from './schema/check-source.ts'
import { compileOrCorrect } from './schema/corrections.ts'
import { itemsOf, type Origins, traceOrigins } from './schema/origins.ts'
import { schemaReferencesIn, schemaScopeOf } from './schema/schema-references.ts'
import { wholeListsIn } from './seen-objects.ts'

/** A call of `answers` or `reaches` whose arguments are constants, or the written items of a `forEach`. */
export interface ConnectionTest {
  readonly destination: string
  readonly selector: string | undefined
}

/** What a condition observes: only API objects, only whether connections succeed, or anything else. */
export type ConditionView = 'api' | 'requests' | 'other'

export interface CelCondition {
  readonly text: string
  /** The list of its `forEach`, which is not part of `text`. */
  readonly listText?: string | undefined
  /** It is written as a partial object instead of in CEL, so `text` is a YAML mapping. */
  readonly isPartialObject?: true
  /** It uses the variable `ready`, which says whether all applied manifests are ready. */
  readonly readsReady: boolean
  /** It asks whether objects are ready or rolled out, or reads their `status`. */
  readonly readsStatus: boolean
  /** It reads the size of a list, a number of replicas or the metrics of an autoscaler. */
  readonly readsCounts: boolean
  /** Its calls of `errorRate`, `latency`, `throughput` and `failedRequests`. */
  readonly trafficQueries: readonly TrafficQuery[]
  readonly connectionTests: readonly ConnectionTest[]
  /** It gives a URL to `answers` or `reaches`, or may compute one. */
  readonly testsRequests?: boolean
  readonly view: ConditionView
  readonly evaluate: (snapshot: Snapshot) => ConditionValue
  /** What was compiled. An explanation evaluates its parts. */
  readonly source: Expression | PartialObject
  /** The selectors and names in the condition. It tests nothing unless each of them matches an object at some time. */
  readonly references: readonly NameReference[]
  /** Those with `isOptional`, which are not in `references`. */
  readonly optionalReferences?: readonly NameReference[]
  /** The objects that the condition is about. */
  readonly involvedObjects: (snapshot: Snapshot) => readonly KubeObject[]
}

const unreadyObjects = ({ world, applied }: Snapshot): readonly KubeObject[] =>
  applied.filter((ref) => readinessAt(world, ref).status === 'not ready').flatMap((ref) => objectAt(world, ref) ?? [])

const isCount = (node: Node): boolean =>
  isCallOf(node, 'size') || (node.kind === 'field' && /replicas$|^currentMetrics$/i.test(node.name))

function connectionTestsIn({ root, isForEach }: Expression): readonly ConnectionTest[] {
  const writtenItems = isForEach && root.kind === 'walk' && root.range.kind === 'list' ? root.range.items : []
  const textsOf = (node: Node): readonly string[] =>
    (node.kind === 'name' && node.name === ITEM ? writtenItems : [node]).flatMap((one) => stringLiteral(one) ?? [])
  return allNodes(root).flatMap((node) => {
    if (node.kind !== 'call' || !isCallOf(node, 'answers', 'reaches')) return []
    const selectors = node.name === 'reaches' ? textsOf(node.args[0]!) : [undefined]
    return textsOf(node.args.at(-1)!).flatMap((destination) => selectors.map((selector) => ({ destination, selector })))
  })
}

function viewOf(expression: Expression): ConditionView {
  const { root } = expression
  if (operandsOf(bodyOf(expression), '_&&_').every((term) => isCallOf(term, 'answers', 'reaches'))) return 'requests'
  if (trafficCallsIn(root).length > 0) return 'other'
  return allNodes(root).some((node) => isCallOf(node, 'answers', 'reaches', 'runningPods', 'lostData'))
    ? 'other'
    : 'api'
}

export interface ConditionOptions {
  /** See `Expression`. */
  readonly expected?: boolean | undefined
  /** A list in CEL. The condition is evaluated for each of its items, which it knows as `object`. */
  readonly forEach?: string | undefined
}

const ITEM = 'object'

function usageOf(root: Node, expected: boolean | undefined): ExpressionUsage {
  const names = unique(freeNames(root))
  return {
    kinds: names.flatMap((name) => kindNamed(name) ?? []),
    readsReady: names.includes('ready'),
    readsStatus: allNodes(root).some(
      (node) => (node.kind === 'field' || node.kind === 'has') && node.name === 'status',
    ),
    bansPodSpecs: expected !== undefined && isBanOnPodSpecs(root, expected),
  }
}

interface TypedNode {
  readonly node: Node
  readonly resultType: Type
}

/** `list` is that of the `forEach`, with the type of its items. */
function checkText(text: string, list: TypedNode | undefined): TypedNode | ConditionMistake {
  const node = parse(text)
  if (!('kind' in node)) return syntaxMistake(text, node)
  const trafficMistake = trafficCallsIn(node).find((call) => 'type' in call)
  if (trafficMistake) return trafficMistake
  const usage = usageOf(node, undefined)
  const celEnvironment = createCelEnvironment(usage)
  const lists = Object.fromEntries(usage.kinds.map((kind) => [kind.plural, listOf(jsonType(kind))]))
  const schemas = schemaScopeOf(usage.kinds)
  const checked = checkSource(text, node, {
    variables: { ...(list && { [ITEM]: list.resultType }), ready: BOOL, ...lists },
    functions: celEnvironment.functions,
    schemas: list ? { ...schemas, variables: new Map(schemas.variables).set(ITEM, itemOrigins(list.node)) } : schemas,
  })
  if ('type' in checked) return checked
  return callMistakeIn(node, celEnvironment) ?? { node, resultType: checked.types.get(node)! }
}

const itemOrigins = (list: Node): Origins =>
  itemsOf(traceOrigins(list, schemaScopeOf(usageOf(list, undefined).kinds)).get(list)!)

const parseAndCheck = (text: string, list?: TypedNode): TypedNode | ConditionMistake =>
  compileOrCorrect(text, (attempt) => checkText(attempt, list))

/** The list of a `forEach`, with the type of its items. */
export function parseItemList(text: string): TypedNode | ConditionMistake {
  const list = parseAndCheck(text)
  if (!('node' in list) || isAny(list.resultType)) return list
  const { node, resultType } = list
  return resultType.name === 'list'
    ? { node, resultType: resultType.parameters![0]! }
    : { type: 'not-a-list', actual: typeText(resultType) }
}

function conditionOf(text: string, root: Node, { expected, forEach }: ConditionOptions): CelCondition {
  const usage = usageOf(root, expected)
  const { kinds, readsReady, readsStatus } = usage
  const source = { root, celEnvironment: createCelEnvironment(usage), expected, isForEach: forEach !== undefined }
  const allReferences = [...nameReferencesIn(source), ...schemaReferencesIn(root, kinds)]
  const references = allReferences.filter(({ isOptional }) => !isOptional)
  const calls = (...names: readonly string[]): boolean => allNodes(root).some((node) => isCallOf(node, ...names))
  const involvedObjects = (snapshot: Snapshot): readonly KubeObject[] => {
    const named = references.flatMap((reference) => reference.involvedObjects?.(snapshot) ?? [])
    const listed = named.length > 0 ? [] : kinds.flatMap((kind) => visibleObjects(snapshot, resourceNameOf(kind)))
    const running = wholeListsIn(root).includes('runningPods') ? runningPods(snapshot) : []
    return [...named, ...listed, ...running, ...(readsReady ? unreadyObjects(snapshot) : [])]
  }
  return {
    text,
    listText: forEach,
    readsReady,
    readsStatus: readsStatus || readsReady || calls('ready', 'rolledOut'),
    readsCounts: allNodes(root).some(isCount),
    trafficQueries: trafficCallsIn(root).filter((call) => 'source' in call),
    connectionTests: connectionTestsIn(source),
    testsRequests: calls('answers', 'reaches') && allNodes(root).some((node) => isUrl(stringLiteral(node) ?? '')),
    view: viewOf(source),
    evaluate: cachedEvaluator(source, usage),
    source,
    references,
    optionalReferences: allReferences.filter(({ isOptional }) => isOptional),
    involvedObjects,
  }
}

/** An expression of any type, whose value is only shown. */
export function compileExpression(text: string): CelCondition | ConditionMistake {
  const body = parseAndCheck(text)
  if (!('node' in body)) return body
  return conditionOf(text, body.node, typeText(body.resultType) === 'bool' ? { expected: true } : {})
}

export function compileCondition(
  text: string,
  type: 'bool' | 'int' = 'bool',
  options: ConditionOptions = {},
): CelCondition | ConditionMistake {
  const list = options.forEach === undefined ? undefined : parseItemList(options.forEach)
  if (list && !('node' in list)) return list
  const body = parseAndCheck(text, list)
  if (!('node' in body)) return body
  const actual = typeText(body.resultType)
  // The fields of an item have no known type if the list has several kinds.
  if (actual !== type && !(list && isAny(body.resultType))) return { type: 'wrong-result-type', expected: type, actual }
  if (!list) return conditionOf(text, body.node, options)
  const name = options.expected === false ? 'exists' : 'all'
  return conditionOf(text, { kind: 'walk', name, range: list.node, names: [ITEM], steps: [body.node], at: 0 }, options)
}
