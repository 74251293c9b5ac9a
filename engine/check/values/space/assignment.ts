/**
 * Collects settings that make conditions of templates true. It is greedy: a value that a condition relies on is fixed, also at its
 * default, and a later goal that needs another value is refused.
 */
import { isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import type { Setting, ValuePath } from '../candidate.ts'
import { ANY, type Condition } from '../uses/use.ts'
import { choicesOf, needsOf } from './choices.ts'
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
  /** Undefined keeps the default. */
  readonly fixed: Map<ValueNode, Setting | undefined>
  /** The keys of `fixed` in order, to undo a failed attempt. */
  readonly trail: ValueNode[]
}

export const newAssignment = (root: ValueNode, excluded: ReadonlySet<Setting> = new Set()): Assignment => ({
  root,
  excluded,
  fixed: new Map(),
  trail: [],
})

export const settingsOf = ({ fixed }: Assignment): readonly Setting[] => [...fixed.values()].filter((one) => !!one)

type Test = Extract<Condition, { readonly path: ValuePath }>

/** The values whose setting decides what is at a path. */
export function nodesAt(node: ValueNode, path: ValuePath): readonly ValueNode[] {
  const key = path[node.path.length]
  if (key === undefined || !isSection(node)) return [node]
  const children = key === ANY ? [...node.children.values()] : [node.children.get(key)]
  return children.flatMap((child) => (child ? nodesAt(child, path) : []))
}

/** Whether a test has the wanted outcome, for at least one item if it is in a loop. */
function gives(test: Test, desired: boolean, value: JsonValue | undefined, depth: number): boolean {
  const key = test.path[depth]
  if (key === undefined) return (test.type === 'truthy' ? isSet(value) : value === test.value) === desired
  if (key === ANY) return itemsOf(value).some((item) => gives(test, desired, item, depth + 1))
  return gives(test, desired, isMap(value) ? jsonAtPath(value, key) : undefined, depth + 1)
}

function assignedValue({ fixed }: Assignment, node: ValueNode): JsonValue | undefined {
  const setting = fixed.get(node)
  return setting ? setting.value : node.current
}

/** Whether a condition can have the wanted outcome as things are. What the analysis cannot tell can have both. */
export function mayBe(assignment: Assignment, condition: Condition, desired = true): boolean {
  if (condition.type === 'unknown' || condition.type === 'capability') return true
  if (condition.type === 'not') return mayBe(assignment, condition.of, !desired)
  if ('of' in condition) {
    const test = (one: Condition) => mayBe(assignment, one, desired)
    return (condition.type === 'and') === desired ? condition.of.every(test) : condition.of.some(test)
  }
  const nodes = nodesAt(assignment.root, condition.path)
  if (nodes.length === 0) return !desired
  return nodes.some((node) => gives(condition, desired, assignedValue(assignment, node), node.path.length))
}

/** Runs `change`, and undoes it if it fails. */
function attempt({ fixed, trail }: Assignment, change: () => boolean): boolean {
  const { length } = trail
  if (change()) return true
  for (const node of trail.splice(length)) fixed.delete(node)
  return false
}

/** What a setting needs comes before it, so that every beginning of the settings is valid. */
function moveToEnd({ fixed }: Assignment, node: ValueNode): void {
  const setting = fixed.get(node)
  fixed.delete(node)
  fixed.set(node, setting)
}

function fix(assignment: Assignment, node: ValueNode, setting: Setting | undefined): boolean {
  const { fixed, trail, excluded } = assignment
  if (fixed.has(node)) return fixed.get(node) === setting
  if (setting && excluded.has(setting)) return false
  return attempt(assignment, () => {
    const needs = setting ? needsOf(node, setting.value) : []
    fixed.set(node, setting)
    trail.push(node)
    if (!needs.every((need) => satisfy(assignment, need, true))) return false
    moveToEnd(assignment, node)
    return true
  })
}

function satisfyTest(assignment: Assignment, test: Test, desired: boolean): boolean {
  const nodes = nodesAt(assignment.root, test.path)
  if (nodes.length === 0) return !desired
  return nodes.some((node) => {
    const works = (value: JsonValue | undefined) => gives(test, desired, value, node.path.length)
    if (works(assignedValue(assignment, node))) return assignment.fixed.has(node) || fix(assignment, node, undefined)
    return choicesOf(node).some((setting) => works(setting.value) && fix(assignment, node, setting))
  })
}

function satisfy(assignment: Assignment, condition: Condition, desired: boolean): boolean {
  if (condition.type === 'unknown' || condition.type === 'capability') return true
  if (condition.type === 'not') return satisfy(assignment, condition.of, !desired)
  if (!('of' in condition)) return satisfyTest(assignment, condition, desired)
  const achieve = (one: Condition) => satisfy(assignment, one, desired)
  if ((condition.type === 'and') === desired) return attempt(assignment, () => condition.of.every(achieve))
  const known = condition.of.filter((one) => one.type !== 'unknown')
  const holding = known.find((one) => mayBe(assignment, one, desired))
  return (holding !== undefined && achieve(holding)) || known.some(achieve) || known.length < condition.of.length
}

/** Adds what a goal needs, or changes nothing and returns false. */
export function pursue(assignment: Assignment, { guards, node, setting }: Goal): boolean {
  return attempt(assignment, () => {
    const isNew = node !== undefined && !assignment.fixed.has(node)
    if (node && !fix(assignment, node, setting)) return false
    if (!guards.every((guard) => satisfy(assignment, guard, true))) return false
    if (isNew) moveToEnd(assignment, node)
    return true
  })
}
