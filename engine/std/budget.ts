/**
 * Limits on the work that user input may cause. A limit counts steps, depth or size, never time, so that it is reached at
 * the same point on every machine. `docs/limits.md` lists them all.
 */

export interface Limit {
  /** What is counted, as a plural noun phrase: `steps of a jq program`. */
  readonly what: string
  readonly max: number
}

/** Thrown at a limit. The simulated program catches it at its top level, prints the message and fails. */
export interface LimitError extends Error {
  readonly limit: Limit
}

export const isLimitError = (thrown: unknown): thrown is LimitError => thrown instanceof Error && 'limit' in thrown

export const limitMessage = ({ what, max }: Limit): string => `kubefold's limit of ${max} ${what} was exceeded`

export function exceed(limit: Limit): never {
  throw Object.assign(new Error(limitMessage(limit)), { limit })
}

/** Throws if a size or depth is above the limit. */
export function enforce(limit: Limit, amount: number): void {
  if (amount > limit.max) exceed(limit)
}

/** The work that one run of a program has done so far. */
export interface Budget {
  readonly limit: Limit
  spent: number
}

export const newBudget = (limit: Limit): Budget => ({ limit, spent: 0 })

export function spend(budget: Budget, amount: number = 1): void {
  budget.spent += amount
  enforce(budget.limit, budget.spent)
}

/** The longest string that a simulated program may build, or hold as a file or in a pipe. */
export const TEXT_LENGTH: Limit = { what: 'characters in one string, file or pipe', max: 32_000_000 }

/** The deepest nesting that a parser accepts. It keeps recursive code far from the end of the JavaScript stack. */
export const NESTING_DEPTH: Limit = { what: 'levels of nesting in a program or document', max: 200 }
