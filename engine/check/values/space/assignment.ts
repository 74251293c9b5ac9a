/**
 * A small greedy constraint solver with which `kubefold check --search-values` picks Helm values that make template
 * conditions true. A goal is a template branch to reach or a value to try, and its guards are the `if`, `with` and
 * `range` conditions around it. An assignment pins each value that a goal relies on, even at its default, and refuses a
 * later goal that needs a different value.
 */
import { isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import type { Setting, ValuePath } from '../candidate.ts'
import { ANY, type Condition } from '../uses/use.ts'
import { choicesOf, prerequisitesOf } from './choices.ts'
import { isSection, isSet, itemsOf, type ValueNode } from './tree.ts'

/** A place in the templates to reach, perhaps with a setting to try there. */
export interface Goal {
  readonly guards: readonly Condition[]
  readonly node?: ValueNode
  readonly setting?: Setting
}

export interface Assignment {
  readonly root: ValueNode
  /** Settings that must not be chosen. */
  readonly excluded: ReadonlySet<Setting>
  /** The setting of each pinned value. Undefined pins the value at its default. */
  readonly pinned: Map<ValueNode, Setting | undefined>
  /** The keys of `pinned` in order of insertion, with which a failed attempt is undone. */
  readonly undoLog: ValueNode[]
}

export const newAssignment = (root: ValueNode, excluded: ReadonlySet<Setting> = new Set()): Assignment => ({
  root,
  excluded,
  pinned: new Map(),
  undoLog: [],
})

export const settingsOf = ({ pinned }: Assignment): readonly Setting[] => [...pinned.values()].filter((one) => !!one)

type Test = Extract<Condition, { readonly path: ValuePath }>

/** The values whose setting decides what is at a path. */
export function nodesAt(node: ValueNode, path: ValuePath): readonly ValueNode[] {
  const key = path[node.path.length]
  if (key === undefined || !isSection(node)) return [node]
  const children = key === ANY ? [...node.children.values()] : [node.children.get(key)]
  return children.flatMap((child) => (child ? nodesAt(child, path) : []))
}

/** Whether a test has the wanted outcome, for at least one item if it is in a loop. */
function evaluatesTo(test: Test, desired: boolean, value: JsonValue | undefined, depth: number): boolean {
  const key = test.path[depth]
  if (key === undefined) return (test.type === 'truthy' ? isSet(value) : value === test.value) === desired
  if (key === ANY) return itemsOf(value).some((item) => evaluatesTo(test, desired, item, depth + 1))
  return evaluatesTo(test, desired, isMap(value) ? jsonAtPath(value, key) : undefined, depth + 1)
}

function assignedValue({ pinned }: Assignment, node: ValueNode): JsonValue | undefined {
  const setting = pinned.get(node)
  return setting ? setting.value : node.current
}

/**
 * Whether a condition can evaluate to `desired` with the current values. An unknown condition can evaluate to either
 * result.
 */
export function canEvaluateTo(assignment: Assignment, condition: Condition, desired = true): boolean {
  if (condition.type === 'unknown' || condition.type === 'capability') return true
  if (condition.type === 'not') return canEvaluateTo(assignment, condition.of, !desired)
  if ('of' in condition) {
    const test = (one: Condition) => canEvaluateTo(assignment, one, desired)
    return (condition.type === 'and') === desired ? condition.of.every(test) : condition.of.some(test)
  }
  const nodes = nodesAt(assignment.root, condition.path)
  if (nodes.length === 0) return !desired
  return nodes.some((node) => evaluatesTo(condition, desired, assignedValue(assignment, node), node.path.length))
}

/** Runs `change`, and undoes it if it fails. */
function attempt({ pinned, undoLog }: Assignment, change: () => boolean): boolean {
  const { length } = undoLog
  if (change()) return true
  for (const node of undoLog.splice(length)) pinned.delete(node)
  return false
}

/** Orders a setting after its prerequisites, so that every prefix of the settings is valid. */
function moveToEnd({ pinned }: Assignment, node: ValueNode): void {
  const setting = pinned.get(node)
  pinned.delete(node)
  pinned.set(node, setting)
}

function pinValue(assignment: Assignment, node: ValueNode, setting: Setting | undefined): boolean {
  const { pinned, undoLog, excluded } = assignment
  if (pinned.has(node)) return pinned.get(node) === setting
  if (setting && excluded.has(setting)) return false
  return attempt(assignment, () => {
    const needs = setting ? prerequisitesOf(node, setting.value) : []
    pinned.set(node, setting)
    undoLog.push(node)
    if (!needs.every((need) => satisfy(assignment, need, true))) return false
    moveToEnd(assignment, node)
    return true
  })
}

function satisfyTest(assignment: Assignment, test: Test, desired: boolean): boolean {
  const nodes = nodesAt(assignment.root, test.path)
  if (nodes.length === 0) return !desired
  return nodes.some((node) => {
    const works = (value: JsonValue | undefined) => evaluatesTo(test, desired, value, node.path.length)
    if (works(assignedValue(assignment, node)))
      return assignment.pinned.has(node) || pinValue(assignment, node, undefined)
    return choicesOf(node).some((setting) => works(setting.value) && pinValue(assignment, node, setting))
  })
}

function satisfy(assignment: Assignment, condition: Condition, desired: boolean): boolean {
  if (condition.type === 'unknown' || condition.type === 'capability') return true
  if (condition.type === 'not') return satisfy(assignment, condition.of, !desired)
  if (!('of' in condition)) return satisfyTest(assignment, condition, desired)
  const achieve = (one: Condition) => satisfy(assignment, one, desired)
  if ((condition.type === 'and') === desired) return attempt(assignment, () => condition.of.every(achieve))
  const known = condition.of.filter((one) => one.type !== 'unknown')
  const holding = known.find((one) => canEvaluateTo(assignment, one, desired))
  return (holding !== undefined && achieve(holding)) || known.some(achieve) || known.length < condition.of.length
}

/** Adds what a goal needs, or changes nothing and returns false. */
export function tryAddGoal(assignment: Assignment, { guards, node, setting }: Goal): boolean {
  return attempt(assignment, () => {
    const isNew = node !== undefined && !assignment.pinned.has(node)
    if (node && !pinValue(assignment, node, setting)) return false
    if (!guards.every((guard) => satisfy(assignment, guard, true))) return false
    if (isNew) moveToEnd(assignment, node)
    return true
  })
}
