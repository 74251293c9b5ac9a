/**
 * A small greedy constraint solver that picks Helm values which make the `if`, `with` and `range` conditions of templates true. An
 * assignment pins each value that a goal relies on, even at its default, and refuses a later goal that needs a different value.
 */
import { isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { ANY_KEY, type Condition } from '../../load/template-analysis/use.ts'
import type { ValueOverride, ValuePath } from '../../model/findings/values-candidate.ts'
import { overridesToTry, prerequisitesOf } from './choices.ts'
import { innerValues, isSection, isTruthy, type ValueNode } from './tree.ts'

/** A place in the templates to reach, perhaps with an override to try there. */
export interface CoverageGoal {
  readonly guards: readonly Condition[]
  readonly node?: ValueNode
  readonly override?: ValueOverride
}

export interface ValueAssignment {
  readonly root: ValueNode
  /** Overrides that must not be chosen. */
  readonly excluded: ReadonlySet<ValueOverride>
  /** The override of each pinned value. Undefined pins the value at its default. */
  readonly pinned: Map<ValueNode, ValueOverride | undefined>
  /** The keys of `pinned` in order of insertion, with which a failed attempt is undone. */
  readonly undoLog: ValueNode[]
}

export const newAssignment = (root: ValueNode, excluded: ReadonlySet<ValueOverride> = new Set()): ValueAssignment => ({
  root,
  excluded,
  pinned: new Map(),
  undoLog: [],
})

export const overridesOf = ({ pinned }: ValueAssignment): readonly ValueOverride[] =>
  [...pinned.values()].filter((override) => !!override)

type ValueCondition = Extract<Condition, { readonly path: ValuePath }>

/**
 * The values whose override decides what is at a path. A section is a map whose keys are set one by one, and `ANY_KEY`
 * in a path stands for every item or key.
 */
export function nodesAt(node: ValueNode, path: ValuePath): readonly ValueNode[] {
  const key = path[node.path.length]
  if (key === undefined || !isSection(node)) return [node]
  const children = key === ANY_KEY ? [...node.children.values()] : [node.children.get(key)]
  return children.flatMap((child) => (child ? nodesAt(child, path) : []))
}

/** Whether a test has the wanted outcome, for at least one item if it is in a loop. */
function evaluatesTo(test: ValueCondition, desired: boolean, value: JsonValue | undefined, depth: number): boolean {
  const key = test.path[depth]
  if (key === undefined) return (test.type === 'truthy' ? isTruthy(value) : value === test.value) === desired
  if (key === ANY_KEY) return innerValues(value).some((item) => evaluatesTo(test, desired, item, depth + 1))
  return evaluatesTo(test, desired, isMap(value) ? jsonAtPath(value, key) : undefined, depth + 1)
}

function assignedValue({ pinned }: ValueAssignment, node: ValueNode): JsonValue | undefined {
  const override = pinned.get(node)
  return override ? override.value : node.currentValue
}

/**
 * Whether a condition can evaluate to `desired` with the current values. An unknown condition can evaluate to either
 * result.
 */
export function canEvaluateTo(assignment: ValueAssignment, condition: Condition, desired = true): boolean {
  if (condition.type === 'unknown' || condition.type === 'capability') return true
  if (condition.type === 'not') return canEvaluateTo(assignment, condition.of, !desired)
  if ('of' in condition) {
    const test = (operand: Condition) => canEvaluateTo(assignment, operand, desired)
    return (condition.type === 'and') === desired ? condition.of.every(test) : condition.of.some(test)
  }
  const nodes = nodesAt(assignment.root, condition.path)
  if (nodes.length === 0) return !desired
  return nodes.some((node) => evaluatesTo(condition, desired, assignedValue(assignment, node), node.path.length))
}

/** Runs `change`, and undoes it if it fails. */
function withRollback({ pinned, undoLog }: ValueAssignment, change: () => boolean): boolean {
  const { length } = undoLog
  if (change()) return true
  for (const node of undoLog.splice(length)) pinned.delete(node)
  return false
}

/** Orders an override after its prerequisites, so that every prefix of the overrides is valid. */
function moveToEnd({ pinned }: ValueAssignment, node: ValueNode): void {
  const override = pinned.get(node)
  pinned.delete(node)
  pinned.set(node, override)
}

/** Pins the value and its prerequisites. Returns false, and changes nothing, if that conflicts or is excluded. */
function pinValue(assignment: ValueAssignment, node: ValueNode, override: ValueOverride | undefined): boolean {
  const { pinned, undoLog, excluded } = assignment
  if (pinned.has(node)) return pinned.get(node) === override
  if (override && excluded.has(override)) return false
  return withRollback(assignment, () => {
    const needs = override ? prerequisitesOf(node, override.value) : []
    pinned.set(node, override)
    undoLog.push(node)
    if (!needs.every((need) => satisfy(assignment, need, true))) return false
    moveToEnd(assignment, node)
    return true
  })
}

function satisfyTest(assignment: ValueAssignment, test: ValueCondition, desired: boolean): boolean {
  const nodes = nodesAt(assignment.root, test.path)
  if (nodes.length === 0) return !desired
  return nodes.some((node) => {
    const works = (value: JsonValue | undefined) => evaluatesTo(test, desired, value, node.path.length)
    if (works(assignedValue(assignment, node)))
      return assignment.pinned.has(node) || pinValue(assignment, node, undefined)
    return overridesToTry(node).some((override) => works(override.value) && pinValue(assignment, node, override))
  })
}

/**
 * Pins values so that the condition evaluates to `desired`, and returns whether that worked. A condition that is
 * unknown or tests `.Capabilities` is taken to be met.
 */
function satisfy(assignment: ValueAssignment, condition: Condition, desired: boolean): boolean {
  if (condition.type === 'unknown' || condition.type === 'capability') return true
  if (condition.type === 'not') return satisfy(assignment, condition.of, !desired)
  if (!('of' in condition)) return satisfyTest(assignment, condition, desired)
  const achieve = (operand: Condition) => satisfy(assignment, operand, desired)
  // A true `and` and a false `or` need all of their operands.
  if ((condition.type === 'and') === desired) return withRollback(assignment, () => condition.of.every(achieve))
  // One operand is enough. One that already holds costs no override, and an unknown one may hold.
  const known = condition.of.filter((operand) => operand.type !== 'unknown')
  const holding = known.find((operand) => canEvaluateTo(assignment, operand, desired))
  return (holding !== undefined && achieve(holding)) || known.some(achieve) || known.length < condition.of.length
}

/** Adds what a goal needs, or changes nothing and returns false. */
export function tryAddGoal(assignment: ValueAssignment, { guards, node, override }: CoverageGoal): boolean {
  return withRollback(assignment, () => {
    const wasUnpinned = node !== undefined && !assignment.pinned.has(node)
    if (node && !pinValue(assignment, node, override)) return false
    if (!guards.every((guard) => satisfy(assignment, guard, true))) return false
    if (wasUnpinned) moveToEnd(assignment, node)
    return true
  })
}
