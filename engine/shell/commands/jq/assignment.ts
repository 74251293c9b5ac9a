/** jq's assignment operators: `=`, `|=`, `+=` and the others. */
import { isObject, isTruthy, type Json } from './json.ts'
import {
  cut,
  eachPath,
  eachValue,
  emitValue,
  fork,
  type Item,
  itemOf,
  type Next,
  type Scope,
  type Step,
} from './machine.ts'
import { applyOperator } from './operators.ts'
import { deletePaths, getPath, newEdit, type Path, setPath } from './paths.ts'
import type { Filter } from './syntax.ts'

type Change = (old: Json, next: (value: Json) => Step) => Step

/** Replaces the value at each path with the first output of `change`, or deletes it if there is none. */
function update(paths: Filter, scope: Scope, input: Item, next: Next, change: Change): Step {
  const { machine } = scope
  const edit = newEdit(machine.budget)
  const deleted: Path[] = []
  let result = input.value
  fork(machine, () => emitValue(next, deletePaths(result, deleted, machine.budget), input))
  return eachPath(paths, scope, input.value, (path) => {
    const old = getPath(result, path, machine.budget)
    // `change` may keep references to what it reads, so that must not be changed in place afterwards.
    if (edit.copies.has(old) || isObject(path.at(-1) ?? null)) edit.copies.clear()
    const forkCount = machine.forks.length
    fork(machine, () => void deleted.push(path))
    return change(old, (value) => {
      result = setPath(result, path, value, edit)
      return cut(machine, forkCount)
    })
  })
}

export function assign(filter: Extract<Filter, { kind: 'assign' }>, scope: Scope, input: Item, next: Next): Step {
  const { operator, left, right } = filter
  if (operator === '|=')
    return update(left, scope, input, next, (old, set) => eachValue(right, scope, itemOf(old), set))
  return eachValue(right, scope, input, (value) =>
    update(left, scope, input, next, (old, set) => {
      if (operator === '=') return set(value)
      if (operator === '//=') return set(isTruthy(old) ? old : value)
      return set(applyOperator(operator.slice(0, -1), old, value, scope.machine.budget))
    }),
  )
}
