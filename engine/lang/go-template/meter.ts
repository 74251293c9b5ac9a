/**
 * Budgets for templates. One step stands for a fraction of a microsecond of work or a few dozen bytes of memory. A
 * function is charged for its arguments before it runs, which also rejects a map that contains itself.
 */
import { type Budget, enforce, type Limit, newBudget, spend, TEXT_LENGTH } from '../../std/budget.ts'
import { isList, isMap, type Value } from './values.ts'

export const TEMPLATE_STEPS: Limit = { what: 'steps of a Go template or Helm chart', max: 5_000_000 }

/** Go allows 100,000 nested templates and Helm 1,000 nested includes, which no JavaScript stack holds. */
export const TEMPLATE_DEPTH: Limit = { what: 'nested templates, blocks and pipelines', max: 500 }

export const VALUE_DEPTH: Limit = { what: 'levels of nesting in a template value', max: 200 }

/** The work of one render, shared by all of its templates. */
export interface Meter {
  readonly steps: Budget
  /** The number of templates, blocks and pipelines in progress. */
  depth: number
}

export const newMeter = (): Meter => ({ steps: newBudget(TEMPLATE_STEPS), depth: 0 })

/** The steps for copying one character. */
export const PER_COPIED_CHAR = 1 / 32

/** Charges the work that a function will do for its arguments. */
export type Cost = (steps: Budget, args: readonly Value[]) => void

const PER_ELEMENT = 2

function spendOnValue(steps: Budget, value: Value, perChar: number, depth: number): void {
  // Serializers indent each line by its depth.
  const weight = 1 + (depth >> 4)
  if (typeof value === 'string') spend(steps, value.length * perChar * weight)
  if (!isList(value) && !isMap(value)) return
  enforce(VALUE_DEPTH, depth + 1)
  const items = isList(value) ? value : Object.entries(value).flat()
  spend(steps, items.length * PER_ELEMENT * weight)
  for (const item of items) spendOnValue(steps, item, perChar, depth + 1)
}

/** The cost of a function that visits every element and character of its arguments. */
export const traversing =
  (perChar: number): Cost =>
  (steps, args) => {
    for (const arg of args) spendOnValue(steps, arg, perChar, 0)
  }

export const COPIES_TEXT: Cost = traversing(PER_COPIED_CHAR)
export const SCANS_TEXT: Cost = traversing(1 / 3)
export const PARSES_TEXT: Cost = traversing(1)

/** The cost of a function that only passes references on. */
export const CONSTANT: Cost = () => undefined

/** The cost of counting or listing the keys of maps, which testing a map for emptiness also does. */
export const LISTS_KEYS: Cost = (steps, args) => {
  for (const arg of args) if (isMap(arg)) spend(steps, Object.keys(arg).length / 2)
}

/** Rejects the length of a string before the string is built. */
export function checkTextLength(length: number): number {
  enforce(TEXT_LENGTH, length)
  return length
}

/** Rejects the length of a list before the list is built. Each element costs at least two steps. */
export function checkListLength(length: number): number {
  enforce(TEMPLATE_STEPS, length * PER_ELEMENT)
  return length
}

/** Charges a string or list that a function has built. */
export function spendOnResult(steps: Budget, result: Value, isCopy: boolean): void {
  if (typeof result === 'string') spend(steps, checkTextLength(result.length) * PER_COPIED_CHAR)
  else if (isList(result)) spend(steps, result.length * (isCopy ? 1 / 8 : PER_ELEMENT))
}
