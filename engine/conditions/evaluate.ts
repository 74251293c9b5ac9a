/** Evaluates a compiled condition in a state of the cluster, and keeps the result until something changes that it has read. */

import type { ServedKind } from '../api/schema.ts'
import { resourceNameOf } from '../api/schema-table.ts'
import { isObserved } from '../cluster/world.ts'
import { collectionOf } from '../etcd/store.ts'
import { evaluate } from '../lang/cel/interpreter.ts'
import type { Node } from '../lang/cel/parser.ts'
import { errorValue, isErrorValue, isList, jsonOfValue, type Value } from '../lang/cel/values.ts'
import { optimizationsEnabled } from '../std/cache.ts'
import { groupBy } from '../std/group-by.ts'
import { isSameList } from '../std/lists.ts'
import { forbidsConnections } from './connections/connection-bans.ts'
import { READ_FOR_OPEN_PATHS } from './connections/connection-tester.ts'
import { AUTHORIZATION_INPUTS } from './functions/access.ts'
import { assumedFieldFinder } from './functions/assumed-values.ts'
import { type CelEnvironment, type ExpressionUsage, kubeObjectOf } from './functions/library.ts'
import { type Snapshot, shortTitle, WORKLOAD_RESOURCES } from './functions/objects.ts'
import { allNodes, stringLiteral } from './functions/syntax.ts'
import type { MissingMeasurement } from './functions/traffic.ts'
import { trafficCallsIn } from './functions/traffic-queries.ts'
import { READ_FOR_FUTURE_PODS } from './future-pods.ts'
import type { UnknownInput } from './problems/unknown-input.ts'
import { type EvaluationContext, newContext, type Reading } from './questions.ts'
/**
 * `mustHold` and `mayHold` are both false if the evaluation fails. They differ only if the value depends on the `Reading`.
 */
export interface ConditionValue {
  /** The condition is true in every reading. */
  readonly mustHold: boolean
  /** The condition is true in some reading. */
  readonly mayHold: boolean
  /** The value of an integer expression. */
  readonly count?: number
  readonly error?: string
  /** The condition has no value, because there are no requests to measure. */
  readonly missingMeasurement?: MissingMeasurement | undefined
  /** The result depends on something that is not modelled. */
  readonly unmodelled?: UnknownInput
  /** Why the expected value would be no evidence. Unlike `unmodelled`, it casts no doubt on a violation. */
  readonly unconfirmed?: UnknownInput
  /** With `forEach`: the value for each item of the list, by the item's title. */
  readonly items?: ReadonlyMap<string, ConditionValue>
}

/** A parsed expression, and the functions that it can call. */
export interface Expression {
  readonly root: Node
  readonly celEnvironment: CelEnvironment
  /** The value that is required of it. Without one, it only describes a situation, and is no ban. */
  readonly expected: boolean | undefined
  /** `root` is a macro over the list of a `forEach`, whose body is the condition. */
  readonly isForEach: boolean
}

/** The condition as it was written, without the macro of its `forEach`. */
export const bodyOf = ({ root, isForEach }: Expression): Node =>
  isForEach && root.kind === 'walk' ? root.steps[0]! : root

/** The type of an item may be known only at run time. A text such as "true" must not pass for false. */
export const asTruthValue = (value: Value): Value =>
  typeof value === 'boolean' || isErrorValue(value) ? value : errorValue('it is neither true nor false')

export const widestReadingOf = ({ expected }: Pick<Expression, 'expected'>): Reading =>
  expected === undefined ? 'possible' : 'any-way'

/** Evaluates a part of an expression in one reading. */
type Evaluate = (reading: Reading) => readonly [Value, EvaluationContext]

function valueInAllReadings(expression: Expression, evaluateIn: Evaluate): ConditionValue {
  const [result, context] = evaluateIn('certain')
  const first = expression.expected === undefined ? result : asTruthValue(result)
  const widest = widestReadingOf(expression)
  const isViolated = expression.expected !== undefined && first !== expression.expected
  const reading = isViolated ? 'possible' : widest
  const [second, { unmodelled, failingServer }] = context.ambiguousIn.has(reading)
    ? evaluateIn(reading)
    : [first, context]
  const other = isErrorValue(second) ? first : second
  // In `migrated || !reaches(…)`, a server that is not ready yet is just what is meant.
  const isBan =
    failingServer && expression.expected !== undefined && forbidsConnections(expression.root, expression.expected)
  const unconfirmed = isBan ? failingServer : !isViolated && context.borrowedPort
  return {
    mustHold: first === true && other === true,
    mayHold: first === true || other === true,
    ...(typeof first === 'bigint' && { count: Number(first) }),
    ...(isErrorValue(first) && { error: first.errorMessage, missingMeasurement: context.missingMeasurement }),
    ...(unconfirmed && { unconfirmed }),
    ...(unmodelled && { unmodelled }),
  }
}

export function itemTitle(item: Value): string {
  const object = kubeObjectOf(item)
  return object ? shortTitle(object) : JSON.stringify(jsonOfValue(item))
}

/** The value of `all` or `exists`, except that an item that cannot be evaluated is never overruled by another. */
function combinedValue(macro: string, values: readonly ConditionValue[]): ConditionValue {
  const combine = macro === 'exists' ? 'some' : 'every'
  const { error, missingMeasurement } = values.find((value) => value.error !== undefined) ?? {}
  const unmodelled = values.find((value) => value.unmodelled)?.unmodelled
  const unconfirmed = values.find((value) => value.unconfirmed)?.unconfirmed
  return {
    mustHold: values[combine](({ mustHold }) => mustHold),
    mayHold: values[combine](({ mayHold }) => mayHold),
    ...(values[0]?.count !== undefined && { count: values[0].count }),
    ...(error !== undefined && { error, missingMeasurement }),
    ...(unconfirmed && { unconfirmed }),
    ...(unmodelled && { unmodelled }),
  }
}

interface Evaluation {
  readonly value: ConditionValue
  readonly dependencies: EvaluationContext['dependencies']
}

function evaluateNow(expression: Expression, snapshot: Snapshot): Evaluation {
  const { root, celEnvironment } = expression
  const dependencies: Evaluation['dependencies'] = []
  const evaluator =
    (node: Node, locals: Readonly<Record<string, Value>> = {}): Evaluate =>
    (reading) => {
      const context = { ...newContext(snapshot, reading), dependencies }
      const names = { ...celEnvironment.bindContext(context), ...locals }
      return [evaluate(node, { names, functions: celEnvironment.functions }), context]
    }
  if (!expression.isForEach || root.kind !== 'walk')
    return { value: valueInAllReadings(expression, evaluator(root)), dependencies }
  const [list, { unmodelled }] = evaluator(root.range)(widestReadingOf(expression))
  if (!isList(list)) return { value: valueInAllReadings(expression, evaluator(root)), dependencies }
  const valueFor = (item: Value): ConditionValue =>
    valueInAllReadings(expression, evaluator(bodyOf(expression), { [root.names[0]!]: item }))
  // Two items can have one title, such as a deleted Pod that still runs and its replacement.
  const items = new Map(
    [...groupBy(list, itemTitle)].map(([title, alike]) => [title, combinedValue(root.name, alike.map(valueFor))]),
  )
  return {
    value: { ...combinedValue(root.name, [...items.values()]), items, ...(unmodelled && { unmodelled }) },
    dependencies,
  }
}

/** Evaluates one operand of the expression, which must not be inside a macro. */
export const valueOfPart = (expression: Expression, part: Node, snapshot: Snapshot): ConditionValue =>
  evaluateNow({ ...expression, root: part }, snapshot).value

/** The readiness of these objects follows from their own status. */
const SELF_REPORTING = ['pods', 'nodes', 'jobs.batch', 'replicasets.apps', ...WORKLOAD_RESOURCES]

/**
 * Whether the readiness that an expression asks for may depend on objects that it does not list. The variable `ready`
 * covers all manifests, and a map literal can stand for any object.
 */
const readsOtherObjects = (root: Node, kinds: readonly ServedKind[]): boolean =>
  allNodes(root).some((node) => node.kind === 'map' || (node.kind === 'name' && node.name === 'ready')) ||
  kinds.some((kind) => !SELF_REPORTING.includes(resourceNameOf(kind)))

/** The parts of the store that the value of an expression depends on. */
function storeInputsOf(
  root: Node,
  { kinds, bansPodSpecs }: ExpressionUsage,
): (snapshot: Snapshot) => readonly unknown[] {
  const names = allNodes(root).flatMap((node) => ('name' in node && node.kind !== 'field' ? [node.name] : []))
  const uses = (...candidates: readonly string[]) => names.some((name) => candidates.includes(name))
  if (uses('lostData')) return ({ world, start }) => [world.server.store, start]
  if (uses('events', 'objects')) return ({ world }) => [world.server.store]
  // The Node authorizer reads Pods and what they refer to.
  const asksAboutNode = allNodes(root).some((node) => stringLiteral(node)?.includes('system:node'))
  // With optimizations off, the narrower list of inputs for `SELF_REPORTING` kinds is not used.
  const needsAll = uses('ready', 'rolledOut') && (!optimizationsEnabled() || readsOtherObjects(root, kinds))
  if (needsAll || asksAboutNode) return ({ world }) => [world.server.store.collections]
  const resources = [
    ...kinds.map(resourceNameOf),
    ...(bansPodSpecs ? READ_FOR_FUTURE_PODS : []),
    ...(uses('can', 'permissions') ? AUTHORIZATION_INPUTS : []),
    ...(uses('clients', 'destinations') ? READ_FOR_OPEN_PATHS : []),
    ...(uses('runningPods') && uses('ready') ? ['pods'] : []),
    ...(uses('rolledOut') ? WORKLOAD_RESOURCES : []),
  ]
  return ({ world }) => resources.map((resource) => collectionOf(world.server.store, resource))
}

/** A condition is evaluated after every simulation event, and most events change nothing that it reads. In an observed world, the result also depends on what was read, so it is not kept. */
export function cachedEvaluator(
  expression: Expression,
  usage: ExpressionUsage,
): (snapshot: Snapshot) => ConditionValue {
  const { root } = expression
  const storeInputs = storeInputsOf(root, usage)
  const withTraffic = (snapshot: Snapshot) => [
    ...storeInputs(snapshot),
    snapshot.world.traffic,
    snapshot.trafficPeriod?.from,
    snapshot.trafficPeriod?.until,
  ]
  const readInputs = trafficCallsIn(root).length > 0 ? withTraffic : storeInputs
  const findAssumedField = assumedFieldFinder(root)
  // The inputs are immutable, and so are compared by identity.
  let cached: (Evaluation & { readonly inputs: readonly unknown[] }) | undefined
  return (snapshot) => {
    const inputs = readInputs(snapshot)
    // With optimizations off, a probe does all its work and returns a new object, so asking it is in vain.
    if (
      cached &&
      !isObserved(snapshot.world) &&
      isSameList(cached.inputs, inputs) &&
      cached.dependencies.every((isSame) => optimizationsEnabled() && isSame(snapshot))
    )
      return cached.value
    const { value, dependencies } = evaluateNow(expression, snapshot)
    const unmodelled = value.unmodelled ?? findAssumedField(snapshot)
    cached = { inputs, dependencies, value: unmodelled ? { ...value, unmodelled } : value }
    return cached.value
  }
}
