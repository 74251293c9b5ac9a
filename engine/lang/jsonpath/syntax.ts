/** The syntax tree of a JSONPath template, and its errors. */
import { isLimitError } from '../../std/budget.ts'

/** One of the three numbers of `[from:to:step]`. */
export interface Bound {
  readonly value: number
  readonly known: boolean
  /** Marks the implied end of a single index such as `[3]`. */
  readonly derived?: true
}

export type Node =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'field'; readonly name: string }
  | { readonly kind: 'identifier'; readonly name: string }
  | { readonly kind: 'literal'; readonly value: number | boolean }
  | { readonly kind: 'slice'; readonly bounds: readonly [Bound, Bound, Bound] }
  | {
      readonly kind: 'filter'
      readonly left: readonly Node[]
      readonly right: readonly Node[]
      readonly operator: string
    }
  | { readonly kind: 'union'; readonly members: readonly (readonly Node[])[] }
  | { readonly kind: 'wildcard' }
  | { readonly kind: 'recursive' }
  | { readonly kind: 'list'; readonly nodes: readonly Node[] }

export interface JsonPath {
  readonly template: string
  readonly nodes: readonly Node[]
}

export interface JsonPathError {
  readonly problem: string
}

export const isJsonPathError = (value: unknown): value is JsonPathError =>
  typeof value === 'object' && value !== null && 'problem' in value

export const jsonPathError = (text: string): JsonPathError => ({ problem: text })

/** Reports an exceeded limit like any other error of a template. */
export function withinLimits<Result>(run: () => Result): Result | JsonPathError {
  try {
    return run()
  } catch (thrown) {
    if (!isLimitError(thrown)) throw thrown
    return jsonPathError(thrown.message)
  }
}
