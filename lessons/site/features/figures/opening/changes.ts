/** The difference between two JSON values. A merge patch would repeat a whole array for one changed element. */

/** A new value in a list of one, or the changes of members by their keys. */
export type Change = readonly [unknown] | { readonly [key: string]: Change }

type Members = Readonly<Record<string, unknown>>

const shapeOf = (value: unknown): string | undefined =>
  typeof value === 'object' && value !== null ? JSON.stringify([Array.isArray(value), Object.keys(value)]) : undefined

/** It has no keys if the values are equal. */
export function changeBetween(before: unknown, after: unknown): Change {
  if (before === after) return {}
  const shape = shapeOf(before)
  if (shape === undefined || shape !== shapeOf(after)) return [after]
  const members = Object.entries(after as Members).map(
    ([key, value]) => [key, changeBetween((before as Members)[key], value)] as const,
  )
  return Object.fromEntries(members.filter(([, change]) => Object.keys(change).length > 0))
}

export function withChange<T>(before: T, change: Change): T {
  if (Array.isArray(change)) return change[0]
  const members = Object.entries(change).map(([key, inner]) => [
    key,
    withChange((before as Members)[key], inner as Change),
  ])
  return Object.assign(
    Array.isArray(before) ? [...before] : { ...(before as Members) },
    Object.fromEntries(members),
  ) as T
}
