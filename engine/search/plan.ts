/**
 * Helpers for the plan of a simulated test run: a list of steps in the order of their times. The caller defines what a
 * step is, such as a fault or a command.
 */
import type { Millis } from '../std/time.ts'

export interface Timed {
  readonly at: Millis
}

/** Items with the same time keep their order. */
export const byTime = <Item extends Timed>(items: readonly Item[]): Item[] =>
  items.toSorted((one, other) => one.at - other.at)

/** Gives each step the time at which it is due, when each is delayed by `after` from the previous one. */
export function timedFrom<Step extends { readonly after: Millis }>(
  start: Millis,
  steps: readonly Step[],
): readonly (Step & Timed)[] {
  let at = start
  return steps.map((step) => {
    at += step.after
    return { ...step, at }
  })
}

/** At most `count` items, evenly spaced: the fault points that fit into a limited number of runs. */
export const evenlySpaced = <Item>(items: readonly Item[], count: number): readonly Item[] =>
  items.length <= count
    ? items
    : Array.from({ length: count }, (_none, index) => items[Math.floor((index * items.length) / count)]!)
