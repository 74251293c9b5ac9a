/** Compares a figure's measures with conditions such as `ready: "<3"`. */
import { getOwn } from '#engine/std/own.ts'
import { matchesWildcard } from '#engine/std/wildcard.ts'
import type { Measures } from '../protocol.ts'
import type { Button, Conditions } from './figure.ts'

const COMPARISONS: Readonly<Record<string, (value: number, bound: number) => boolean>> = {
  '<': (value, bound) => value < bound,
  '<=': (value, bound) => value <= bound,
  '>': (value, bound) => value > bound,
  '>=': (value, bound) => value >= bound,
}

/** Splits `>=3` or `<desired`. A bound is a number or the name of a measure. */
export function parseComparison(expected: string | number): { operator: string; bound: string } | undefined {
  const [, operator, bound] = /^([<>]=?) *(.+)$/.exec(String(expected)) ?? []
  return operator && bound ? { operator, bound } : undefined
}

/** `expected` is a comparison, a range such as `5..10`, or a value in which `*` matches any characters. */
export function measureIs(measures: Measures, name: string, expected: string | number): boolean {
  const value = getOwn(measures, name)
  if (value === undefined) return false
  const comparison = parseComparison(expected)
  if (comparison) {
    const bound = getOwn(measures, comparison.bound) ?? comparison.bound
    return COMPARISONS[comparison.operator]!(Number(value), Number(bound))
  }
  const [, min, max] = /^(\d+(?:\.\d+)?)\.\.(\d+(?:\.\d+)?)$/.exec(String(expected)) ?? []
  if (min !== undefined) return Number(value) >= Number(min) && Number(value) <= Number(max)
  return matchesWildcard(String(value), String(expected))
}

/** The names of the measures that do not meet their condition. A list needs one of its entries to hold. */
export const unmetConditions = (measures: Measures, conditions: Conditions): readonly string[] =>
  Object.entries(conditions)
    .filter(([name, expected]) => ![expected].flat().some((one) => measureIs(measures, name, one)))
    .map(([name]) => name)

/** Whether a button is disabled by its `waitFor`. Its `undo` does not wait. */
export const isWaiting = ({ name, undo, waitFor = {} }: Button, measures: Measures): boolean =>
  !(undo && measures[name] === 1) && unmetConditions(measures, waitFor).length > 0
